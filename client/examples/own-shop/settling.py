"""Tells Live Drops of each charge, so that a crash or an outage between the two loses no order."""

import logging
import sqlite3
import threading

from livedrops import LiveDrops, Refused, Unanswered
from records import Records

RETRY_SECONDS = 5


class Settler:
    """Only its thread decides an order, so none is both confirmed and refunded."""

    def __init__(self, records: Records, live_drops: LiveDrops) -> None:
        self._records = records
        self._live_drops = live_drops
        self._has_work = threading.Event()
        threading.Thread(target=self._run, daemon=True).start()

    def wake(self) -> None:
        self._has_work.set()

    def _run(self) -> None:
        while True:
            self._has_work.clear()
            for order in self._records.unanswered():
                self._settle(order)
            self._has_work.wait(RETRY_SECONDS)

    def _settle(self, order: sqlite3.Row) -> None:
        try:
            self._live_drops.confirm(order["hold_id"], f"order-{order['number']}", order["amount"])
        except (Refused, Unanswered) as error:
            # A refusal of the key says nothing about the order, which an earlier attempt may have confirmed.
            if isinstance(error, Refused) and error.code not in ("unauthenticated", "missing_right"):
                self._records.refund(order["number"], str(error))
            else:
                logging.warning("order %s will be sent again: %s", order["number"], error)
        else:
            self._records.confirm(order["number"])
