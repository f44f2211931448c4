-- The visible text of attachments, for search. It is encrypted with the file's own key, so it cannot be read once the
-- file is erased. `words` is the same text in its normalised form.
create table file_text (
  partnership varchar(40) not null,
  file varchar(26) not null,
  words mediumblob not null,
  content mediumblob not null,
  primary key (partnership, file),
  constraint file_text_file foreign key (partnership, file) references attached_file (partnership, id)
) engine = InnoDB default character set ascii collate ascii_bin;
