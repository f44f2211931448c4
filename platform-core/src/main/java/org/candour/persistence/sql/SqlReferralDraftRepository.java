package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.files.FileRow;
import org.candour.application.common.store.referral.ReferralDraftRepository;
import org.candour.application.common.store.referral.ReferralDraftRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.jpa.AsciiKeys;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;

/** The SQL implementation of {@link ReferralDraftRepository}. */
public record SqlReferralDraftRepository(Sql sql) implements ReferralDraftRepository {
  private static final String DRAFTS = " from referral_draft where partnership = ?";
  private static final String FILES = " from referral_draft_file where partnership = ?";

  @Override
  public void put(PartnershipId partnership, ReferralDraftRow row, Instant now) {
    sql.update(
        "insert into referral_draft (partnership, id, owner, person, used_at, kept_until, room, content)"
            + " values (?, ?, ?, ?, ?, ?, ?, ?) on duplicate key update used_at = values(used_at),"
            + " kept_until = values(kept_until), room = values(room), content = values(content)",
        partnership,
        row.id(),
        row.owner(),
        row.person(),
        now,
        row.until(),
        row.room(),
        row.content());
    // File maintenance goes by this column in every release, so none takes a file from a live
    // draft.
    for (String file : files(partnership, row.id())) {
      sql.update(
          "update attached_file set begun_at = ? where partnership = ? and id = ?",
          row.until().minus(FileRow.ABANDONED_AFTER),
          partnership,
          file);
    }
  }

  @Override
  public Optional<ReferralDraftRow> lock(PartnershipId partnership, String id) {
    return AsciiKeys.allValid(id)
        ? sql.queryFirst(
            "select *" + DRAFTS + " and id = ? for update",
            SqlReferralDraftRepository::row,
            List.of(partnership, id))
        : Optional.empty();
  }

  @Override
  public List<ReferralDraftRow> of(PartnershipId partnership, ByteString owner, Instant now) {
    return sql.query(
        "select *"
            + DRAFTS
            + " and owner = ? and kept_until > ? order by kept_until desc, id limit 50",
        SqlReferralDraftRepository::row,
        List.of(partnership, owner, SqlTimestamps.forComparison(now)));
  }

  @Override
  public List<String> expired(PartnershipId partnership, Instant now, int maximum) {
    return sql.strings(
        "select id" + DRAFTS + " and kept_until <= ? limit ?",
        List.of(partnership, SqlTimestamps.forComparison(now), maximum));
  }

  @Override
  public boolean delete(PartnershipId partnership, String id) {
    release(partnership, id);
    return sql.changes("delete" + DRAFTS + " and id = ?", partnership, id);
  }

  @Override
  public void hold(PartnershipId partnership, String draft, String file, long length) {
    sql.update(
        "insert into referral_draft_file (partnership, file, draft, length) values (?, ?, ?, ?)",
        partnership,
        file,
        draft,
        length);
  }

  @Override
  public List<String> files(PartnershipId partnership, String draft) {
    return sql.strings(
        "select f.file from referral_draft_file f join attached_file a"
            + " on a.partnership = f.partnership and a.id = f.file"
            + " where f.partnership = ? and f.draft = ?",
        List.of(partnership, draft));
  }

  @Override
  public void release(PartnershipId partnership, String draft) {
    sql.update("delete" + FILES + " and draft = ?", partnership, draft);
  }

  @Override
  public boolean eraseFile(PartnershipId partnership, String file) {
    return sql.changes("delete" + FILES + " and file = ?", partnership, file)
        && sql.changes(
            "update attached_file set sealed_key = null where partnership = ? and id = ?",
            partnership,
            file);
  }

  @Override
  public long used(PartnershipId partnership, Kind kind, String person, Instant since) {
    return sql.number(
        "select coalesce(sum("
            + (kind == Kind.ANSWERS ? "d.room" : "f.length")
            + "), 0)"
            + uses(kind)
            + " and d.used_at >= ?",
        List.of(partnership, person, SqlTimestamps.forComparison(since)));
  }

  @Override
  public List<Use> idle(PartnershipId partnership, Kind kind, String person, Instant since) {
    return sql.query(
        (kind == Kind.ANSWERS ? "select d.id, d.room" : "select f.file, f.length")
            + uses(kind)
            + " and d.used_at < ? order by d.used_at",
        row -> new Use(row.getString(1), row.getLong(2)),
        List.of(partnership, person, SqlTimestamps.forComparison(since)));
  }

  private static String uses(Kind kind) {
    String from =
        switch (kind) {
          case ANSWERS -> " from referral_draft d";
          case FILES ->
              " from referral_draft d join referral_draft_file f"
                  + " on f.partnership = d.partnership and f.draft = d.id";
        };
    return from + " where d.partnership = ? and d.person = ?";
  }

  private static ReferralDraftRow row(ResultSet row) throws SQLException {
    return new ReferralDraftRow(
        row.getString("id"),
        ByteString.of(row.getBytes("owner")),
        row.getString("person"),
        SqlTimestamps.read(row, "kept_until").orElseThrow(),
        row.getInt("room"),
        ByteString.of(row.getBytes("content")));
  }
}
