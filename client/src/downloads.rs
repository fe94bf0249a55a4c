//! Tables as CSV and as workbooks.

use livedrop_proto::rest::WORKBOOK_MEDIA_TYPE;
use livedrop_proto::rest::operations::{Operation, Raw};

use crate::draws::{FILE_MAX, FILE_TIMEOUT};
use crate::request::Call;
use crate::{Client, Error};

/// A workbook is a ZIP archive.
const ZIP_SIGNATURE: &[u8] = b"PK\x03\x04";

impl Client {
    /// The table of any operation that responds with CSV, such as `ExportOwnJournal`.
    pub async fn csv(&self, operation: impl Operation<Response = Raw>) -> Result<Vec<u8>, Error> {
        self.download(Call::new(operation)).await
    }

    /// The same table as an `.xlsx` file. `None` if the node is of a release that has no workbooks.
    pub async fn workbook(&self, operation: impl Operation<Response = Raw>) -> Result<Option<Vec<u8>>, Error> {
        let mut call = Call::new(operation);
        call.request.accept = Some(WORKBOOK_MEDIA_TYPE);

        let file = self.download(call).await?;
        Ok(file.starts_with(ZIP_SIGNATURE).then_some(file))
    }

    pub(crate) async fn download(&self, mut call: Call<'_, Raw>) -> Result<Vec<u8>, Error> {
        call.request.answer_max = FILE_MAX;
        Ok(self.with_longer_timeout(FILE_TIMEOUT).send(call.request).await?.0.body)
    }
}
