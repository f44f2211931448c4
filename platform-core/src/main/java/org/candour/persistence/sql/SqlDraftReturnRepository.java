package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.candour.application.store.returns.DraftAnswerRow;
import org.candour.application.store.returns.DraftReturnRepository;
import org.candour.application.store.returns.ReturnApprovalRow;
import org.candour.application.store.returns.ReturnKey;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;

/** The JDBC repository for draft returns and their approvals. */
public record SqlDraftReturnRepository(Sql sql) implements DraftReturnRepository {
  private static final String WHERE_RETURN =
      " where partnership = ? and subject = ? and review = ? and step = ? and agency = ?";

  @Override
  public List<DraftAnswerRow> of(PartnershipId partnership, ReturnKey returnKey) {
    return sql.query(
        "select * from half_return" + WHERE_RETURN + " order by field",
        SqlDraftReturnRepository::row,
        List.of(
            partnership.value(),
            returnKey.subject(),
            returnKey.review(),
            returnKey.step(),
            returnKey.agency()));
  }

  @Override
  public boolean put(PartnershipId partnership, ReturnKey returnKey, DraftAnswerRow row) {
    return row.number() == 1
        ? sql.update(
                "insert into half_return (partnership, subject, review, step, agency, field,"
                    + " number, person, written_at, content) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                partnership.value(),
                returnKey.subject(),
                returnKey.review(),
                returnKey.step(),
                returnKey.agency(),
                row.field(),
                row.number(),
                row.person().value(),
                SqlTimestamps.forStorage(row.at()),
                row.content().array())
            > 0
        : sql.update(
                "update half_return set number = ?, person = ?, written_at = ?, content = ?"
                    + WHERE_RETURN
                    + " and field = ? and number = ?",
                row.number(),
                row.person().value(),
                SqlTimestamps.forStorage(row.at()),
                row.content().array(),
                partnership.value(),
                returnKey.subject(),
                returnKey.review(),
                returnKey.step(),
                returnKey.agency(),
                row.field(),
                row.number() - 1)
            > 0;
  }

  @Override
  public Optional<ReturnApprovalRow> findApproval(PartnershipId partnership, ReturnKey returnKey) {
    return sql
        .query(
            "select * from return_word" + WHERE_RETURN,
            SqlDraftReturnRepository::findApproval,
            List.of(
                partnership.value(),
                returnKey.subject(),
                returnKey.review(),
                returnKey.step(),
                returnKey.agency()))
        .stream()
        .findFirst();
  }

  @Override
  public void putApproval(PartnershipId partnership, ReturnApprovalRow row) {
    removeApproval(partnership, row.of());
    sql.update(
        "insert into return_word (partnership, subject, review, step, agency, writer, manager,"
            + " asked_at, answer, handed_back) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        partnership.value(),
        row.of().subject(),
        row.of().review(),
        row.of().step(),
        row.of().agency(),
        row.writer().value(),
        row.manager().value(),
        SqlTimestamps.forStorage(row.at()),
        row.answer().orElse(null),
        row.handedBack().map(ByteString::array).orElse(null));
  }

  @Override
  public List<ReturnApprovalRow> approvalsInvolving(PartnershipId partnership, PersonId person) {
    return sql.query(
        "select * from return_word where partnership = ? and (writer = ? or manager = ?)"
            + " order by asked_at, subject, agency",
        SqlDraftReturnRepository::findApproval,
        List.of(partnership.value(), person.value(), person.value()));
  }

  private void removeApproval(PartnershipId partnership, ReturnKey returnKey) {
    sql.update(
        "delete from return_word" + WHERE_RETURN,
        partnership.value(),
        returnKey.subject(),
        returnKey.review(),
        returnKey.step(),
        returnKey.agency());
  }

  private static ReturnApprovalRow findApproval(ResultSet row) throws SQLException {
    return new ReturnApprovalRow(
        new ReturnKey(
            row.getString("subject"),
            row.getString("review"),
            row.getString("step"),
            row.getString("agency")),
        new PersonId(row.getString("writer")),
        new PersonId(row.getString("manager")),
        row.getTimestamp("asked_at").toInstant(),
        Optional.ofNullable(row.getString("answer")),
        Optional.ofNullable(row.getBytes("handed_back")).map(ByteString::of));
  }

  @Override
  public boolean remove(PartnershipId partnership, ReturnKey returnKey) {
    removeApproval(partnership, returnKey);
    return sql.update(
            "delete from half_return" + WHERE_RETURN,
            partnership.value(),
            returnKey.subject(),
            returnKey.review(),
            returnKey.step(),
            returnKey.agency())
        > 0;
  }

  private static DraftAnswerRow row(ResultSet row) throws SQLException {
    return new DraftAnswerRow(
        row.getString("field"),
        row.getInt("number"),
        new PersonId(row.getString("person")),
        row.getTimestamp("written_at").toInstant(),
        ByteString.of(row.getBytes("content")));
  }
}
