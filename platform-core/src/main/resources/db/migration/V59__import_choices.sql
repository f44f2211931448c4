-- How an agency matched the sheets, columns and values of its last import. A fingerprint is a hash of headings, and a
-- choice holds only ids, so nothing from the file is stored.
create table import_choice (
  partnership varchar(40) not null,
  scope varchar(200) not null,
  fingerprint varchar(16) not null,
  choice varchar(2000) not null,
  primary key (partnership, scope, fingerprint),
  constraint import_choice_partnership foreign key (partnership) references partnership (partnership)
) engine = InnoDB default character set ascii collate ascii_bin;
