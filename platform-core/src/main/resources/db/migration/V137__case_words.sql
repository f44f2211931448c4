-- A Bloom filter of the words in each case's personal values, up to the entry at "place". The tag is
-- the one that the case had when the filter was built.
create table case_words (
  partnership varchar(40) not null,
  case_id varchar(26) not null,
  tag varbinary(64) not null,
  place bigint not null,
  bits mediumblob not null,
  primary key (partnership, case_id),
  constraint case_words_case foreign key (partnership, case_id) references review_case (partnership, id)
) engine = InnoDB default character set ascii collate ascii_bin;
