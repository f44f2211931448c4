-- When a meeting's pack was first sent to its members; null until then.
alter table pack add column sent_at datetime(6) null invisible;
