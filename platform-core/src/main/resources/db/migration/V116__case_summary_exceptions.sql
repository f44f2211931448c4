-- The latest day from which the board's list names one of a case's exceptions, so that it reads only the newest cases.
alter table case_summary
  add column exception_on date null invisible,
  add key case_summary_exception (partnership, exception_on);
