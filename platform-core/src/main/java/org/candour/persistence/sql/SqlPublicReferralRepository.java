package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.application.common.store.referral.ReferralFile;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.AsciiKeys;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;

/** The SQL implementation of {@link PublicReferralRepository}. */
public record SqlPublicReferralRepository(Sql sql) implements PublicReferralRepository {
  private static final String ONE = " where partnership = ? and reference = ?";
  private static final String FILES = " from referral_file where partnership = ? and referral = ?";

  @Override
  public void add(
      PartnershipId partnership,
      PublicReferralRow row,
      Content content,
      ByteString fingerprint,
      Optional<String> email) {
    sql.update(
        "insert into public_referral (partnership, reference, review_type, framework, received_at,"
            + " state, held, fingerprint, email, content, reason) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        partnership,
        row.reference(),
        row.type(),
        row.framework(),
        SqlTimestamps.forStorage(row.received()),
        row.state().name(),
        row.held(),
        fingerprint,
        email,
        content.answers(),
        content.reason());
    addFiles(partnership, row.reference(), content);
  }

  @Override
  public void reopen(PartnershipId partnership, String reference, Content content) {
    sql.update(
        "update public_referral set state = 'WAITING', content = ?, matched = false,"
            + " decided_by = null, decided_at = null, case_id = null"
            + ONE,
        content.answers(),
        partnership,
        reference);
    for (ReferralFile file : content.files()) {
      sql.update(
          "delete from file_entry where partnership = ? and file = ?",
          partnership,
          file.stored().id());
    }
    addFiles(partnership, reference, content);
  }

  private void addFiles(PartnershipId partnership, String reference, Content content) {
    sql.insert(
        "referral_file (partnership, file, referral, name, media_type, length, hash, sealed)",
        content.files().stream()
            .map(
                file ->
                    List.of(
                        partnership,
                        file.stored().id(),
                        reference,
                        file.name(),
                        file.stored().type(),
                        file.stored().length(),
                        file.hash(),
                        file.stored().sealed()))
            .toList());
  }

  @Override
  public Optional<PublicReferralRow> find(PartnershipId partnership, String reference) {
    return AsciiKeys.allValid(reference)
        ? select(partnership, "reference", reference).stream().findFirst()
        : Optional.empty();
  }

  @Override
  public Optional<PublicReferralRow> withFingerprint(
      PartnershipId partnership, ByteString fingerprint) {
    return select(partnership, "fingerprint", fingerprint.array()).stream().findFirst();
  }

  @Override
  public List<PublicReferralRow> inState(PartnershipId partnership, PublicReferralRow.State state) {
    return select(partnership, "state", state.name());
  }

  @Override
  public List<PublicReferralRow> ofCase(PartnershipId partnership, String caseId) {
    return select(partnership, "case_id", caseId);
  }

  @Override
  public List<PublicReferralRow> waitingSince(PartnershipId partnership, Instant before) {
    return selectWhere(
        partnership, "state = 'WAITING' and received_at < ?", SqlTimestamps.forComparison(before));
  }

  private List<PublicReferralRow> select(PartnershipId partnership, String column, Object value) {
    return selectWhere(partnership, column + " = ?", value);
  }

  private List<PublicReferralRow> selectWhere(
      PartnershipId partnership, String condition, Object value) {
    return sql.query(
        "select received_at, decided_at, reference, review_type, framework, state, held, decided_by,"
            + " case_id from public_referral where partnership = ? and "
            + condition
            + " order by received_at, reference",
        SqlPublicReferralRepository::row,
        List.of(partnership, value));
  }

  private static PublicReferralRow row(ResultSet row) throws SQLException {
    String decidedBy = row.getString("decided_by");
    Optional<String> caseId = Optional.ofNullable(row.getString("case_id"));
    return new PublicReferralRow(
        row.getString("reference"),
        row.getString("review_type"),
        row.getInt("framework"),
        SqlTimestamps.read(row, 1).orElseThrow(),
        PublicReferralRow.State.valueOf(row.getString("state")),
        row.getBoolean("held"),
        SqlTimestamps.read(row, 2)
            .map(at -> new PublicReferralRow.Decided(new PersonId(decidedBy), at, caseId)));
  }

  @Override
  public Optional<Content> content(PartnershipId partnership, String reference) {
    List<String> key = List.of(partnership.value(), reference);
    List<ReferralFile> files =
        sql.query(
            "select *" + FILES + " order by name, file", SqlPublicReferralRepository::file, key);
    return sql.queryFirst(
        "select content, reason from public_referral" + ONE + " and content is not null",
        row -> new Content(ByteString.of(row.getBytes(1)), files, row.getString(2)),
        key);
  }

  private static ReferralFile file(ResultSet row) throws SQLException {
    return new ReferralFile(
        new AttachedFile(
            row.getString("file"),
            row.getString("media_type"),
            row.getLong("length"),
            row.getString("sealed"),
            Optional.empty()),
        row.getString("name"),
        row.getString("hash"));
  }

  @Override
  public Optional<String> email(PartnershipId partnership, String reference) {
    return sql.queryFirst(
        "select email from public_referral" + ONE + " and email is not null",
        row -> row.getString(1),
        List.of(partnership, reference));
  }

  @Override
  public void accept(
      PartnershipId partnership, String reference, PublicReferralRow.Decided decided) {
    sql.update(
        "update public_referral set state = 'ACCEPTED', content = null,"
            + " decided_by = ?, decided_at = ?, case_id = ?"
            + ONE,
        decided.by(),
        SqlTimestamps.forStorage(decided.at()),
        decided.caseId(),
        partnership,
        reference);
    sql.update("delete" + FILES, partnership, reference);
  }

  @Override
  public void decline(
      PartnershipId partnership,
      String reference,
      PublicReferralRow.Decided decided,
      String reason) {
    sql.update(
        "update public_referral set state = 'DECLINED', decided_by = ?, decided_at = ?, reason = ?,"
            + " fingerprint = null"
            + ONE,
        decided.by(),
        SqlTimestamps.forStorage(decided.at()),
        reason,
        partnership,
        reference);
  }

  @Override
  public void hold(PartnershipId partnership, String reference, boolean held) {
    sql.update("update public_referral set held = ?" + ONE, held, partnership, reference);
  }

  @Override
  public void redact(
      PartnershipId partnership,
      String reference,
      ByteString answers,
      String reason,
      boolean dropEmail) {
    sql.update(
        "update public_referral set content = ?, reason = ?, fingerprint = null,"
            + " email = if(?, null, email)"
            + ONE
            + " and content is not null",
        answers,
        reason,
        dropEmail,
        partnership,
        reference);
  }

  @Override
  public void erase(PartnershipId partnership, String reference) {
    String tenant = partnership.value();
    sql.update(
        "update attached_file set sealed_key = null where partnership = ? and id in (select file"
            + FILES
            + ")",
        tenant,
        tenant,
        reference);
    sql.update(
        "delete from file_text where partnership = ? and file in (select file" + FILES + ")",
        tenant,
        tenant,
        reference);
    sql.update("delete" + FILES, tenant, reference);
    sql.update(
        "update public_referral set state = 'ERASED', content = null, reason = '',"
            + " fingerprint = null, held = false"
            + ONE,
        tenant,
        reference);
    forgetAddresses(partnership, Instant.EPOCH);
  }

  @Override
  public void forgetAddresses(PartnershipId partnership, Instant staleBefore) {
    sql.update(
        "update public_referral r set email = null where r.partnership = ? and r.state = 'ERASED'"
            + " and r.email is not null and not exists (select 1 from outbox o"
            + " where o.partnership = r.partnership and o.state = 'waiting'"
            + " and o.about = r.reference and o.put_at >= ?)",
        partnership,
        SqlTimestamps.forComparison(staleBefore));
  }
}
