-- Lets the list of late work skip a case without reading its summary. Null means that it is not known.
alter table case_summary
  add column on_time_until datetime(6) null invisible,
  add key case_summary_on_time (partnership, on_time_until);

-- Signing compares the last hash of every journal. With this key it need not decompress their entries.
alter table journal_entry add key journal_entry_hash (partnership, subject, place, hash);
