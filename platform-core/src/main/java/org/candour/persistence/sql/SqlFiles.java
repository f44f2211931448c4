package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.casework.store.files.FileRow;
import org.candour.casework.store.files.FileRow.Scan;
import org.candour.casework.store.files.FileRows;
import org.candour.persistence.row.Ascii;
import org.candour.persistence.row.ColumnTimes;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;

/** The JDBC repository for attached files and their chunks. */
public record SqlFiles(Sql sql) implements FileRows {
  private static final String ROWS =
      "select f.*, e.place from attached_file f left join file_entry e"
          + " on e.partnership = f.partnership and e.file = f.id where f.partnership = ?";

  @Override
  public void begin(PartnershipId p, String id, boolean outside, Instant at) {
    sql.update(
        "insert into attached_file (partnership, id, pieces, outside, scan, begun_at)"
            + " values (?, ?, 0, ?, ?, ?)",
        p.value(),
        id,
        outside,
        Scan.WAITS.name(),
        ColumnTimes.kept(at));
  }

  @Override
  public void put(PartnershipId p, String id, int number, Octets piece) {
    sql.update(
        "insert into file_piece (partnership, file, number, content) values (?, ?, ?, ?)",
        p.value(),
        id,
        number,
        piece.array());
  }

  @Override
  public Optional<Octets> piece(PartnershipId p, String id, int number) {
    return sql
        .query(
            "select content from file_piece where partnership = ? and file = ? and number = ?",
            row -> Octets.of(row.getBytes(1)),
            List.of(p.value(), id, number))
        .stream()
        .findFirst();
  }

  @Override
  public boolean whole(PartnershipId p, String id, Octets key, int pieces, Scan scan) {
    return sql.update(
            "update attached_file set sealed_key = ?, pieces = ?, scan = ?"
                + " where partnership = ? and id = ? and sealed_key is null",
            key.array(),
            pieces,
            scan.name(),
            p.value(),
            id)
        > 0;
  }

  @Override
  public boolean attach(PartnershipId p, String id, String subject, long place) {
    return sql.update(
            "insert into file_entry (partnership, subject, place, file)"
                + " select partnership, ?, ?, id from attached_file"
                + " where partnership = ? and id = ? and sealed_key is not null",
            subject,
            place,
            p.value(),
            id)
        > 0;
  }

  @Override
  public List<FileRow> of(PartnershipId p, String subject) {
    return sql.query(
        ROWS + " and e.subject = ? order by e.place", SqlFiles::row, List.of(p.value(), subject));
  }

  @Override
  public Optional<FileRow> find(PartnershipId p, String id) {
    return Ascii.all(id)
        ? sql.query(ROWS + " and f.id = ?", SqlFiles::row, List.of(p.value(), id)).stream()
            .findFirst()
        : Optional.empty();
  }

  @Override
  public boolean scanned(PartnershipId p, String id, Scan scan) {
    return sql.update(
            "update attached_file set scan = ? where partnership = ? and id = ?",
            scan.name(),
            p.value(),
            id)
        > 0;
  }

  @Override
  public List<FileRow> unscanned(PartnershipId p, int most) {
    return sql.query(
        ROWS
            + " and f.scan = ? and e.place is not null and f.sealed_key is not null"
            + " order by f.id limit ?",
        SqlFiles::row,
        List.of(p.value(), Scan.WAITS.name(), most));
  }

  @Override
  public boolean forget(PartnershipId p, String subject, long place) {
    List<String> files =
        sql.query(
            "select file from file_entry where partnership = ? and subject = ? and place = ?",
            row -> row.getString(1),
            List.of(p.value(), subject, place));
    for (String file : files) {
      sql.update("delete from file_piece where partnership = ? and file = ?", p.value(), file);
      sql.update(
          "update attached_file set sealed_key = null where partnership = ? and id = ?",
          p.value(),
          file);
    }
    return !files.isEmpty();
  }

  @Override
  public List<FileRow> left(PartnershipId p, Instant before, int most) {
    return sql.query(
        ROWS
            + " and ((e.place is null and f.begun_at < ? and not exists (select 1 from pack_copy c"
            + " where c.partnership = f.partnership and c.file = f.id))"
            + " or (e.place is null and f.sealed_key is null and f.pieces > 0)"
            + " or (e.place is not null and f.sealed_key is null)) order by f.id limit ?",
        SqlFiles::row,
        List.of(p.value(), ColumnTimes.compared(before), most));
  }

  @Override
  public boolean remove(PartnershipId p, String id) {
    sql.update("delete from file_piece where partnership = ? and file = ?", p.value(), id);
    sql.update("delete from file_entry where partnership = ? and file = ?", p.value(), id);
    return sql.update("delete from attached_file where partnership = ? and id = ?", p.value(), id)
        > 0;
  }

  private static FileRow row(ResultSet row) throws SQLException {
    long place = row.getLong("place");
    Optional<Long> entry = row.wasNull() ? Optional.empty() : Optional.of(place);
    return new FileRow(
        row.getString("id"),
        entry,
        Optional.ofNullable(row.getBytes("sealed_key")).map(Octets::of),
        row.getInt("pieces"),
        row.getBoolean("outside"),
        Scan.valueOf(row.getString("scan")));
  }
}
