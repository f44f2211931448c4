package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.WriteConflictException;
import org.candour.application.common.store.files.FileRow.Scan;
import org.candour.application.meetings.packs.PackCopyRow;
import org.candour.application.meetings.packs.PackCopyRow.State;
import org.candour.application.meetings.packs.PackFailure;
import org.candour.application.meetings.packs.PackRepository;
import org.candour.application.meetings.packs.PackRow;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;

/** The JDBC repository for packs and their generated files. */
public record SqlPackRepository(Sql sql) implements PackRepository {
  private static final String WHERE_COPY = " where partnership = ? and pack = ? and readers = ?";

  /** A row for each sent pack of a meeting and each case on its agenda. */
  private static final String SENT_MEETINGS =
      """
      select m.body, m.meeting, m.starts_at, concat_ws(' ', k.id, k.laid is null, hex(c.tag),
          (select hex(e.hash) from journal_entry e
            where e.partnership = k.partnership and e.subject = k.subject order by e.place desc limit 1),
          (select count(*) from attached_file f where f.partnership = ? and f.scan = ?)) as version
        from meeting m
        join pack k on k.partnership = m.partnership and k.sent_at is not null
          and k.about = concat(m.body, '/', m.meeting)
        left join meeting_item i on i.partnership = m.partnership and i.body = m.body and i.meeting = m.meeting
        left join review_case c on c.partnership = i.partnership and c.id = i.case_id
        where m.partnership = ? and m.starts_at >= ?""";

  @Override
  public void begin(PartnershipId partnership, PackRow pack) {
    sql.update(
        "insert into pack (partnership, id, subject, about, number, person, made_at)"
            + " values (?, ?, ?, ?, ?, ?, ?)",
        partnership,
        pack.id(),
        pack.subject(),
        pack.about(),
        pack.number(),
        pack.person(),
        SqlTimestamps.forStorage(pack.made()));
  }

  @Override
  public List<PackRow> of(PartnershipId partnership, String subject, String about) {
    return sql.query(
        "select k.*, k.sent_at from pack k where partnership = ? and subject = ? and about = ? order by number",
        SqlPackRepository::pack,
        List.of(partnership, subject, about));
  }

  @Override
  public List<SentMeeting> sentForMeetingsFrom(PartnershipId partnership, Instant from) {
    record Row(PackTarget.OfMeeting target, Instant starts, String version) {}
    List<Row> rows =
        sql.query(
            SENT_MEETINGS,
            row ->
                new Row(
                    new PackTarget.OfMeeting(row.getString("body"), row.getString("meeting")),
                    SqlTimestamps.read(row, "starts_at").orElseThrow(),
                    row.getString("version")),
            List.of(
                partnership, Scan.WAITS.name(), partnership, SqlTimestamps.forComparison(from)));
    Map<PackTarget.OfMeeting, Set<String>> versions = new LinkedHashMap<>();
    // The database would sort them in a temporary table.
    rows.stream()
        .sorted(Comparator.comparing(Row::starts).thenComparing(row -> row.target().meeting()))
        .forEach(
            row ->
                versions
                    .computeIfAbsent(row.target(), target -> new HashSet<>())
                    .add(row.version()));
    return versions.entrySet().stream()
        .map(meeting -> new SentMeeting(meeting.getKey(), Set.copyOf(meeting.getValue())))
        .toList();
  }

  @Override
  public void restart(PartnershipId partnership, PackRow pack) {
    int unsent =
        sql.update(
            "update pack set person = ?, made_at = ?, laid = null where partnership = ? and id = ? and sent_at is null",
            pack.person(),
            SqlTimestamps.forStorage(pack.made()),
            partnership,
            pack.id());
    if (unsent == 0) {
      throw new WriteConflictException("this pack", new IllegalStateException("already sent"));
    }
    // The files are then unreferenced, and the sweep removes them.
    sql.update("delete from pack_copy where partnership = ? and pack = ?", partnership, pack.id());
  }

  @Override
  public boolean saveLayout(PartnershipId partnership, PackRow pack, ByteString layout) {
    return sql.changes(
        "update pack set laid = ? where partnership = ? and id = ? and made_at = ? and coalesce(laid, ?) = ?",
        layout,
        partnership,
        pack.id(),
        SqlTimestamps.forComparison(pack.made()),
        ByteString.utf8(""),
        pack.layout().orElse(ByteString.utf8("")));
  }

  @Override
  public boolean markSent(PartnershipId partnership, String pack, Instant at) {
    return sql.changes(
        "update pack set sent_at = ? where partnership = ? and id = ? and sent_at is null",
        SqlTimestamps.forStorage(at),
        partnership,
        pack);
  }

  @Override
  public void requestCopy(PartnershipId partnership, PackCopyRow copy) {
    sql.update(
        "delete from pack_copy" + WHERE_COPY + " and state = ?",
        partnership,
        copy.pack(),
        copy.readers(),
        State.FAILED.name());
    sql.insertNew(
        "insert into pack_copy (partnership, pack, readers, person, asked_at, state, done, parts)"
            + " values (?, ?, ?, ?, ?, ?, 0, 0)",
        partnership,
        copy.pack(),
        copy.readers(),
        copy.person(),
        SqlTimestamps.forStorage(copy.asked()),
        State.WAITS.name());
  }

  @Override
  public List<PackCopyRow> copies(PartnershipId partnership, String pack) {
    return sql.query(
        "select c.*, c.percent, c.failure from pack_copy c where partnership = ? and pack = ?"
            + " order by asked_at desc",
        SqlPackRepository::copy,
        List.of(partnership, pack));
  }

  @Override
  public List<PackRow> waiting(PartnershipId partnership, int maximum) {
    return sql.query(
        "select k.*, k.sent_at from pack k where k.partnership = ? and exists (select 1 from pack_copy c"
            + " where c.partnership = k.partnership and c.pack = k.id and c.state = ?)"
            + " order by k.made_at limit ?",
        SqlPackRepository::pack,
        List.of(partnership, State.WAITS.name(), maximum));
  }

  @Override
  public void saveProgress(
      PartnershipId partnership, PackCopyRow copy, int done, int parts, int percent) {
    sql.update(
        "update pack_copy set done = ?, parts = ?, percent = ?"
            + WHERE_COPY
            + " and state = 'WAITS'",
        done,
        parts,
        percent,
        partnership,
        copy.pack(),
        copy.readers());
  }

  @Override
  public boolean end(PartnershipId partnership, PackCopyRow asked, PackCopyRow now) {
    boolean wasPending =
        sql.changes(
            "delete from pack_copy" + WHERE_COPY + " and asked_at = ? and state = ?",
            partnership,
            asked.pack(),
            asked.readers(),
            SqlTimestamps.forComparison(asked.asked()),
            State.WAITS.name());
    return wasPending
        && sql.insertNew(
            "insert into pack_copy (partnership, pack, readers, person, asked_at, state, done,"
                + " parts, percent, failure, file) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
            partnership,
            now.pack(),
            now.readers(),
            now.person(),
            SqlTimestamps.forStorage(now.asked()),
            now.state().name(),
            now.done(),
            now.parts(),
            now.percent(),
            now.failure().map(PackFailure::name),
            now.file());
  }

  private static PackRow pack(ResultSet row) throws SQLException {
    return new PackRow(
        row.getString("id"),
        row.getString("subject"),
        row.getString("about"),
        row.getInt("number"),
        new PersonId(row.getString("person")),
        SqlTimestamps.read(row, "made_at").orElseThrow(),
        Optional.ofNullable(row.getBytes("laid")).map(ByteString::of),
        SqlTimestamps.read(row, "sent_at"));
  }

  private static PackCopyRow copy(ResultSet row) throws SQLException {
    return new PackCopyRow(
        row.getString("pack"),
        row.getString("readers"),
        new PersonId(row.getString("person")),
        SqlTimestamps.read(row, "asked_at").orElseThrow(),
        State.valueOf(row.getString("state")),
        row.getInt("done"),
        row.getInt("parts"),
        row.getInt("percent"),
        Optional.ofNullable(row.getString("failure")).map(PackFailure::valueOf),
        Optional.ofNullable(row.getString("file")));
  }
}
