-- What the public page shows. It reads nothing else, so a release can outlive the erasure of its case.
-- A withdrawn release keeps its row, without any text, so that its address can answer 410.
create table public_release (
  partnership varchar(40) not null,
  id varchar(26) not null,
  subject varchar(26) not null,
  kind varchar(20) not null,
  title varchar(200) character set utf8mb4 collate utf8mb4_bin not null,
  summary mediumtext character set utf8mb4 collate utf8mb4_bin not null,
  reviewer varchar(200) character set utf8mb4 collate utf8mb4_bin not null,
  edition_note varchar(200) character set utf8mb4 collate utf8mb4_bin not null,
  address varchar(500) character set utf8mb4 collate utf8mb4_bin not null,
  edition int not null,
  published_on date not null,
  updated_at datetime(6) not null,
  withdrawn boolean not null,
  themes varchar(2000) not null,
  primary key (partnership, id),
  constraint public_release_subject foreign key (partnership, subject) references subject (partnership, id)
) engine = InnoDB default character set ascii collate ascii_bin;

-- The public copies of a release's files, which are stored apart from the case's own.
create table release_file (
  partnership varchar(40) not null,
  release_id varchar(26) not null,
  number int not null,
  file varchar(26) not null,
  label varchar(200) character set utf8mb4 collate utf8mb4_bin not null,
  media_type varchar(100) not null,
  extension varchar(10) not null,
  length bigint not null,
  primary key (partnership, release_id, number),
  key release_file_file (partnership, file),
  constraint release_file_release foreign key (partnership, release_id) references public_release (partnership, id)
) engine = InnoDB default character set ascii collate ascii_bin;

-- A partnership has a public page only while it has a row here.
create table public_page (
  partnership varchar(40) not null,
  turned_on_by varchar(80) character set utf8mb4 collate utf8mb4_bin not null,
  turned_on_at datetime(6) not null,
  primary key (partnership),
  constraint public_page_partnership foreign key (partnership) references partnership (partnership),
  constraint public_page_person foreign key (partnership, turned_on_by) references person (partnership, person)
) engine = InnoDB default character set ascii collate ascii_bin;
