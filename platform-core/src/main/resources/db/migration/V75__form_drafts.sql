-- A saved form can be a private draft. A draft is not encrypted for one browser: its content is readable, so that it
-- follows its author to another browser and an erasure can redact it. Subjects are the ids of the journals that it is
-- about, separated by commas.
alter table kept_form
  add column subjects text null invisible,
  add column content longblob null invisible;
