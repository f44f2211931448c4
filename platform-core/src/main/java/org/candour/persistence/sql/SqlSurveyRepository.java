package org.candour.persistence.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.learning.SurveyRepository;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.jpa.SqlTimestamps;
import org.candour.proof.ByteString;

/** The JDBC repository for course surveys. */
public record SqlSurveyRepository(Sql sql) implements SurveyRepository {
  private static final String KEY = "partnership, subject, review, audience";
  private static final String WHERE =
      " where partnership = ? and subject = ? and review = ? and audience = ?";

  private static List<Object> values(PartnershipId partnership, Survey survey, Object... more) {
    List<Object> values =
        new ArrayList<>(
            List.of(
                partnership.value(), survey.caseId(), survey.review(), survey.audience().name()));
    values.addAll(List.of(more));
    return values;
  }

  @Override
  public void addLink(PartnershipId partnership, ByteString hash, SurveyLink link) {
    sql.insert(
        "survey_link (" + KEY + ", hash, recipient, expires_at)",
        List.of(
            values(
                partnership,
                link.survey(),
                hash.array(),
                link.recipient(),
                SqlTimestamps.forStorage(link.expires()))));
  }

  @Override
  public Optional<SurveyLink> link(PartnershipId partnership, ByteString hash) {
    return sql.queryFirst(
        "select * from survey_link where partnership = ? and hash = ?",
        row ->
            new SurveyLink(
                new Survey(
                    row.getString("subject"),
                    row.getString("review"),
                    SurveyAudience.valueOf(row.getString("audience"))),
                row.getLong("recipient"),
                SqlTimestamps.read(row, "expires_at").orElseThrow()),
        List.of(partnership, hash));
  }

  @Override
  public void reply(
      PartnershipId partnership, Survey survey, long recipient, List<SurveyAnswer> answers) {
    sql.update(
        "insert into survey_reply (" + KEY + ", recipient) values (?, ?, ?, ?, ?)",
        values(partnership, survey, recipient).toArray());

    sql.insert(
        "survey_answer (" + KEY + ", id, question, answer)",
        answers.stream()
            .map(
                answer ->
                    values(partnership, survey, answer.id(), answer.question(), answer.answer()))
            .toList());
  }

  @Override
  public Set<Long> replied(PartnershipId partnership, Survey survey) {
    return Set.copyOf(
        sql.query(
            "select recipient from survey_reply" + WHERE,
            row -> row.getLong(1),
            values(partnership, survey)));
  }

  @Override
  public List<SurveyAnswer> answers(PartnershipId partnership, Survey survey) {
    return sql.query(
        "select id, question, answer from survey_answer" + WHERE + " order by id",
        row -> new SurveyAnswer(row.getString(1), row.getString(2), row.getString(3)),
        values(partnership, survey));
  }

  @Override
  public void removeAnswer(PartnershipId partnership, Survey survey, String id) {
    sql.update(
        "delete from survey_answer" + WHERE + " and id = ?",
        values(partnership, survey, id).toArray());
  }
}
