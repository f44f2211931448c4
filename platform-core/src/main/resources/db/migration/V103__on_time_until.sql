-- Lets the list of late work skip a case without reading its summary. Null means that it must be read.
alter table case_summary add column on_time_until datetime(6) null invisible;
