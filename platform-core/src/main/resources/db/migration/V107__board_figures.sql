-- The last day on which a case dropped an action, so that the board paper reads only those since the board last met.
alter table case_summary
  add column dropped_on date null invisible,
  add key case_summary_dropped (partnership, dropped_on);

-- The board paper's figures for the last 12 months, as JSON. They hold while basis matches what they were counted from.
-- A change to a settled case, a finding or imported history raises revision, which is part of that basis.
create table board_figures (
  partnership varchar(40) not null,
  revision bigint not null default 0,
  basis varchar(40) not null default '',
  content mediumblob null,
  primary key (partnership),
  constraint board_figures_partnership foreign key (partnership) references partnership (partnership)
) engine = InnoDB default character set ascii collate ascii_bin;
