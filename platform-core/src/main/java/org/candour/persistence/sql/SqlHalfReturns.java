package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.candour.casework.store.returns.HalfAnswerRow;
import org.candour.casework.store.returns.HalfReturns;
import org.candour.casework.store.returns.ReturnOf;
import org.candour.casework.store.returns.WordRow;
import org.candour.persistence.row.ColumnTimes;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/** The JDBC repository for draft returns and their approvals. */
public record SqlHalfReturns(Sql sql) implements HalfReturns {
  private static final String ITS =
      " where partnership = ? and subject = ? and review = ? and step = ? and agency = ?";

  @Override
  public List<HalfAnswerRow> of(PartnershipId p, ReturnOf its) {
    return sql.query(
        "select * from half_return" + ITS + " order by field",
        SqlHalfReturns::row,
        List.of(p.value(), its.subject(), its.review(), its.step(), its.agency()));
  }

  @Override
  public boolean put(PartnershipId p, ReturnOf its, HalfAnswerRow row) {
    return row.number() == 1
        ? sql.update(
                "insert into half_return (partnership, subject, review, step, agency, field,"
                    + " number, person, written_at, content) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                p.value(),
                its.subject(),
                its.review(),
                its.step(),
                its.agency(),
                row.field(),
                row.number(),
                row.person().value(),
                ColumnTimes.kept(row.at()),
                row.content().array())
            > 0
        : sql.update(
                "update half_return set number = ?, person = ?, written_at = ?, content = ?"
                    + ITS
                    + " and field = ? and number = ?",
                row.number(),
                row.person().value(),
                ColumnTimes.kept(row.at()),
                row.content().array(),
                p.value(),
                its.subject(),
                its.review(),
                its.step(),
                its.agency(),
                row.field(),
                row.number() - 1)
            > 0;
  }

  @Override
  public Optional<WordRow> word(PartnershipId p, ReturnOf its) {
    return sql
        .query(
            "select * from return_word" + ITS,
            SqlHalfReturns::word,
            List.of(p.value(), its.subject(), its.review(), its.step(), its.agency()))
        .stream()
        .findFirst();
  }

  @Override
  public void putWord(PartnershipId p, WordRow row) {
    removeWord(p, row.of());
    sql.update(
        "insert into return_word (partnership, subject, review, step, agency, writer, manager,"
            + " asked_at, answer, handed_back) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        p.value(),
        row.of().subject(),
        row.of().review(),
        row.of().step(),
        row.of().agency(),
        row.writer().value(),
        row.manager().value(),
        ColumnTimes.kept(row.at()),
        row.answer().orElse(null),
        row.handedBack().map(Octets::array).orElse(null));
  }

  @Override
  public List<WordRow> words(PartnershipId p, PersonId person) {
    return sql.query(
        "select * from return_word where partnership = ? and (writer = ? or manager = ?)"
            + " order by asked_at, subject, agency",
        SqlHalfReturns::word,
        List.of(p.value(), person.value(), person.value()));
  }

  private void removeWord(PartnershipId p, ReturnOf its) {
    sql.update(
        "delete from return_word" + ITS,
        p.value(),
        its.subject(),
        its.review(),
        its.step(),
        its.agency());
  }

  private static WordRow word(ResultSet row) throws SQLException {
    return new WordRow(
        new ReturnOf(
            row.getString("subject"),
            row.getString("review"),
            row.getString("step"),
            row.getString("agency")),
        new PersonId(row.getString("writer")),
        new PersonId(row.getString("manager")),
        row.getTimestamp("asked_at").toInstant(),
        Optional.ofNullable(row.getString("answer")),
        Optional.ofNullable(row.getBytes("handed_back")).map(Octets::of));
  }

  @Override
  public boolean remove(PartnershipId p, ReturnOf its) {
    removeWord(p, its);
    return sql.update(
            "delete from half_return" + ITS,
            p.value(),
            its.subject(),
            its.review(),
            its.step(),
            its.agency())
        > 0;
  }

  private static HalfAnswerRow row(ResultSet row) throws SQLException {
    return new HalfAnswerRow(
        row.getString("field"),
        row.getInt("number"),
        new PersonId(row.getString("person")),
        row.getTimestamp("written_at").toInstant(),
        Octets.of(row.getBytes("content")));
  }
}
