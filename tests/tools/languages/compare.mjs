// node compare.mjs FILE   prints the numbers, amounts and times of FILE (JSON) that `Intl` writes otherwise.
import { readFileSync } from "node:fs";

const LOCALES = { en: "en-GB", de: "de", fr: "fr", es: "es" };
const CLOCK = { hour: "2-digit", minute: "2-digit" };
const STYLES = {
  Short: { weekday: "short", day: "numeric", month: "short", ...CLOCK },
  Long: { weekday: "long", day: "numeric", month: "long", ...CLOCK },
  ShortDay: { day: "numeric", month: "short" },
  Day: { day: "numeric", month: "long" },
  Date: { day: "numeric", month: "long", year: "numeric" },
};

/// Without what is a matter of taste: how a time follows its date, blanks that do not break, the length of September, and
/// that the first of a month is an ordinal in French.
function plain(text, language) {
  const joined = text.replace(/\u00a0/g, " ").replace(/ (at|um|à) (?=\d\d:)/, " ").replace(/, /g, " ").replace(/\b1er /, "1 ");
  return language === "en" ? joined.replace(/Sept\b/, "Sep") : joined;
}

function byIntl({ language, number, money, time }) {
  const locale = LOCALES[language];
  if (time) return new Intl.DateTimeFormat(locale, { ...STYLES[time.style], timeZone: "UTC" }).format(time.at);
  if (!money) return new Intl.NumberFormat(locale).format(number);
  const digits = money.amount % 10 ** money.digits ? money.digits : 0;
  const fraction = { minimumFractionDigits: digits, maximumFractionDigits: digits };
  const style = { style: "currency", currency: money.currency, currencyDisplay: "narrowSymbol", ...fraction };
  return new Intl.NumberFormat(locale, style).format(money.amount / 10 ** money.digits);
}

for (const written of JSON.parse(readFileSync(process.argv[2], "utf8"))) {
  const other = byIntl(written);
  if (plain(other, written.language) !== plain(written.text, written.language)) {
    console.log(`${written.language}: ${written.text}, and by Intl ${other}`);
  }
}
