-- A referral that is being typed, or the receipt of one that was sent. A visitor's has an empty person, and its content
-- is encrypted with a key that only their browser holds. Room is the number of bytes that it counts for.
create table referral_draft (
  partnership varchar(40) not null,
  id varchar(26) not null,
  owner varbinary(32) not null,
  person varchar(80) character set utf8mb4 collate utf8mb4_bin not null,
  used_at datetime(6) not null,
  kept_until datetime(6) not null,
  room int not null,
  content mediumblob not null,
  primary key (partnership, id),
  key referral_draft_owner (partnership, owner),
  key referral_draft_room (partnership, person, used_at, room),
  key referral_draft_until (partnership, kept_until),
  constraint referral_draft_partnership foreign key (partnership) references partnership (partnership)
) engine = InnoDB default character set ascii collate ascii_bin;

-- A file that a draft holds. Its name is in the draft's content. The file has no foreign key, so that a node which does
-- not know this table can still remove an expired file.
create table referral_draft_file (
  partnership varchar(40) not null,
  file varchar(26) not null,
  draft varchar(26) not null,
  length bigint not null,
  primary key (partnership, file),
  constraint referral_draft_file_draft foreign key (partnership, draft) references referral_draft (partnership, id)
) engine = InnoDB default character set ascii collate ascii_bin;
