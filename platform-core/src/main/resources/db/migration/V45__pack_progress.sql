-- The progress of a pack's PDF by amount of work, and why it failed. `failure` is a code, never text from the case.
alter table pack_copy
  add column percent int not null default 0 invisible,
  add column failure varchar(20) null invisible;
