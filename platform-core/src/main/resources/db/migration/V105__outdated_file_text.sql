-- Null if the row has all of the file's stored text. A release that reads only the visible text does not name this
-- column, so the database sets it whenever such a node inserts or overwrites a row.
alter table file_text
  add column outdated_since datetime(6) null default '1970-01-01' on update current_timestamp(6) invisible;
