-- An attempt to read a file is counted before it is made, and taken off again if its worker answers.
alter table attached_file
  add column failed_reads int not null default 0 invisible,
  add column unreadable boolean not null default false invisible;
