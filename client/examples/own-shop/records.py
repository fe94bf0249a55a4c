"""What the shop had before Live Drops: its members, articles and orders."""

import secrets
import sqlite3
import threading

ARTICLES = {"TOUR-TEE-S": "Tour shirt, S", "TOUR-TEE-M": "Tour shirt, M", "TOUR-TEE-L": "Tour shirt, L"}

# An order is `charged` until Live Drops has answered, and then `confirmed` or `refunded`. The index keeps a double
# click from charging twice.
SCHEMA = """
CREATE TABLE IF NOT EXISTS members (id TEXT PRIMARY KEY, email TEXT UNIQUE, name TEXT);
CREATE TABLE IF NOT EXISTS sessions (token TEXT PRIMARY KEY, member_id TEXT);
CREATE TABLE IF NOT EXISTS orders (
    number INTEGER PRIMARY KEY AUTOINCREMENT, member_id TEXT, hold_id TEXT, articles TEXT, amount INTEGER,
    status TEXT DEFAULT 'charged', reason TEXT DEFAULT '');
CREATE UNIQUE INDEX IF NOT EXISTS one_charge ON orders (hold_id) WHERE status != 'refunded';
"""


class Records:
    def __init__(self, path: str) -> None:
        self._lock = threading.Lock()
        self._database = sqlite3.connect(path, isolation_level=None, check_same_thread=False)
        self._database.row_factory = sqlite3.Row
        self._database.executescript(SCHEMA)

    def _run(self, statement: str, *values: str | int) -> list[sqlite3.Row]:
        with self._lock:
            return self._database.execute(statement, values).fetchall()

    def open_session(self, email: str, name: str) -> str:
        # Live Drops finds an account by this id, so it must never be given to somebody else.
        self._run("INSERT OR IGNORE INTO members VALUES (?, ?, ?)", f"member-{secrets.token_hex(8)}", email, name)
        token = secrets.token_urlsafe()
        self._run("INSERT INTO sessions SELECT ?, id FROM members WHERE email = ?", token, email)
        return token

    def member(self, token: str) -> sqlite3.Row | None:
        found = self._run("SELECT members.* FROM sessions JOIN members ON id = member_id WHERE token = ?", token)
        return found[0] if found else None

    def charge(self, member_id: str, hold_id: str, articles: str, amount: int) -> None:
        """This is where a real shop takes the money."""
        statement = "INSERT OR IGNORE INTO orders (member_id, hold_id, articles, amount) VALUES (?, ?, ?, ?)"
        self._run(statement, member_id, hold_id, articles, amount)

    def confirm(self, number: int) -> None:
        self._run("UPDATE orders SET status = 'confirmed' WHERE number = ?", number)

    def refund(self, number: int, reason: str) -> None:
        """This is where a real shop pays the money back."""
        self._run("UPDATE orders SET status = 'refunded', reason = ? WHERE number = ?", reason, number)

    def unanswered(self) -> list[sqlite3.Row]:
        return self._run("SELECT * FROM orders WHERE status = 'charged'")

    def orders_of(self, member_id: str) -> list[sqlite3.Row]:
        return self._run("SELECT * FROM orders WHERE member_id = ? ORDER BY number DESC", member_id)
