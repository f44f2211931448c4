package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.store.policy.ChangedSentence;
import org.candour.application.store.policy.DraftRepository;
import org.candour.application.store.policy.DraftRow;
import org.candour.application.store.policy.PolicyText;
import org.candour.application.store.policy.RevisionRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.jpa.AsciiKeys;
import org.candour.persistence.jpa.SqlTimestamps;
import org.jspecify.annotations.Nullable;

public record SqlDraftRepository(Sql sql) implements DraftRepository {
  private static final String FIELD_SEPARATOR = "\u001f";
  private static final String RECORD_SEPARATOR = "\u001e";
  private static final int FIELD_COUNT = 3;

  @Override
  public List<DraftRow> all(PartnershipId partnership) {
    return sql.query(
        "select id, title, based_on, state, revision from draft where partnership = ?"
            + " order by id desc",
        SqlDraftRepository::draft,
        List.of(partnership.value()));
  }

  @Override
  public void begin(PartnershipId partnership, DraftRow draft) {
    sql.update(
        "insert into draft (partnership, id, title, based_on, state, written, revision)"
            + " values (?, ?, ?, ?, ?, ?, ?)",
        partnership.value(),
        draft.id(),
        draft.title(),
        draft.basedOn(),
        code(draft.state()),
        toColumn(draft),
        draft.revision());
  }

  @Override
  public boolean update(PartnershipId partnership, DraftRow draft) {
    return sql.update(
            "update draft set title = ?, based_on = ?, state = ?, written = ?, revision = ?"
                + " where partnership = ? and id = ?",
            draft.title(),
            draft.basedOn(),
            code(draft.state()),
            toColumn(draft),
            draft.revision(),
            partnership.value(),
            draft.id())
        > 0;
  }

  @Override
  public boolean deleteDraft(PartnershipId partnership, String draft) {
    sql.update(
        "delete from draft_revision where partnership = ? and draft = ?",
        partnership.value(),
        draft);
    return sql.update(
            "delete from draft where partnership = ? and id = ?", partnership.value(), draft)
        > 0;
  }

  /**
   * Returns true for an open draft and otherwise null, because the unique key allows many nulls but
   * only one true.
   */
  private static @Nullable Boolean toColumn(DraftRow draft) {
    return draft.state() == DraftRow.State.OPEN ? true : null;
  }

  @Override
  public void revise(
      PartnershipId partnership, String draft, RevisionRow revision, PolicyText text) {
    sql.update(
        "insert into draft_revision (partnership, draft, revision, person, written_at, kind,"
            + " undoes, text, examples, changes) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        partnership.value(),
        draft,
        revision.revision(),
        revision.by().value(),
        SqlTimestamps.forStorage(revision.at()),
        code(revision.kind()),
        revision.undoes(),
        TextCompression.compress(text.text()),
        TextCompression.compress(text.examples()),
        TextCompression.compress(toColumn(revision.changes())));
  }

  @Override
  public List<RevisionRow> revisions(PartnershipId partnership, String draft) {
    return AsciiKeys.allValid(draft)
        ? sql.query(
            "select revision, person, written_at, kind, undoes, changes from draft_revision"
                + " where partnership = ? and draft = ? order by revision",
            SqlDraftRepository::revision,
            List.of(partnership.value(), draft))
        : List.of();
  }

  @Override
  public Optional<PolicyText> text(PartnershipId partnership, String draft, int revision) {
    return AsciiKeys.allValid(draft)
        ? sql
            .query(
                "select text, examples from draft_revision"
                    + " where partnership = ? and draft = ? and revision = ?",
                row ->
                    new PolicyText(
                        TextCompression.decompress(row.getBytes("text")),
                        TextCompression.decompress(row.getBytes("examples"))),
                List.of(partnership.value(), draft, revision))
            .stream()
            .findFirst()
        : Optional.empty();
  }

  @Override
  public int purgeRevisions(PartnershipId partnership, Instant before) {
    return sql.update(
        "delete from draft_revision where partnership = ? and written_at < ? and draft in"
            + " (select id from draft where partnership = ? and state = 'published')",
        partnership.value(),
        SqlTimestamps.forComparison(before),
        partnership.value());
  }

  @Override
  public void saveExamples(PartnershipId partnership, int framework, String examples) {
    sql.update(
        "insert into framework_examples (partnership, framework, text) values (?, ?, ?)",
        partnership.value(),
        framework,
        TextCompression.compress(examples));
  }

  @Override
  public Optional<String> examples(PartnershipId partnership, int framework) {
    return sql
        .query(
            "select text from framework_examples where partnership = ? and framework = ?",
            row -> TextCompression.decompress(row.getBytes("text")),
            List.of(partnership.value(), framework))
        .stream()
        .findFirst();
  }

  private static DraftRow draft(ResultSet row) throws SQLException {
    return new DraftRow(
        row.getString("id"),
        row.getString("title"),
        row.getInt("based_on"),
        DraftRow.State.valueOf(name(row.getString("state"))),
        row.getInt("revision"));
  }

  private static RevisionRow revision(ResultSet row) throws SQLException {
    return new RevisionRow(
        row.getInt("revision"),
        new PersonId(row.getString("person")),
        row.getTimestamp("written_at").toInstant(),
        RevisionRow.Kind.valueOf(name(row.getString("kind"))),
        row.getInt("undoes"),
        changes(TextCompression.decompress(row.getBytes("changes"))));
  }

  /** Serialises the changes, separated by control characters that cannot occur in the text. */
  private static String toColumn(List<ChangedSentence> changes) {
    return changes.stream()
        .map(
            changedSentence ->
                String.join(
                    FIELD_SEPARATOR,
                    changedSentence.chapter(),
                    changedSentence.was(),
                    changedSentence.is()))
        .collect(Collectors.joining(RECORD_SEPARATOR));
  }

  private static List<ChangedSentence> changes(String written) {
    return Stream.of(written.split(RECORD_SEPARATOR, -1))
        .map(line -> line.split(FIELD_SEPARATOR, -1))
        .filter(parts -> parts.length == FIELD_COUNT)
        .map(parts -> new ChangedSentence(parts[0], parts[1], parts[2]))
        .toList();
  }

  private static String code(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static String name(String word) {
    return word.toUpperCase(Locale.ROOT);
  }
}
