package org.candour.persistence.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.casework.store.policy.ChangedSentence;
import org.candour.casework.store.policy.DraftRow;
import org.candour.casework.store.policy.Drafts;
import org.candour.casework.store.policy.PolicyText;
import org.candour.casework.store.policy.RevisionRow;
import org.candour.persistence.row.Ascii;
import org.candour.persistence.row.ColumnTimes;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.jspecify.annotations.Nullable;

public record SqlDrafts(Sql sql) implements Drafts {
  private static final String PART = "\u001f";
  private static final String END = "\u001e";
  private static final int PARTS = 3;

  @Override
  public List<DraftRow> all(PartnershipId p) {
    return sql.query(
        "select id, title, based_on, state, revision from draft where partnership = ?"
            + " order by id desc",
        SqlDrafts::draft,
        List.of(p.value()));
  }

  @Override
  public void begin(PartnershipId p, DraftRow draft) {
    sql.update(
        "insert into draft (partnership, id, title, based_on, state, written, revision)"
            + " values (?, ?, ?, ?, ?, ?, ?)",
        p.value(),
        draft.id(),
        draft.title(),
        draft.basedOn(),
        word(draft.state()),
        written(draft),
        draft.revision());
  }

  @Override
  public boolean change(PartnershipId p, DraftRow draft) {
    return sql.update(
            "update draft set title = ?, based_on = ?, state = ?, written = ?, revision = ?"
                + " where partnership = ? and id = ?",
            draft.title(),
            draft.basedOn(),
            word(draft.state()),
            written(draft),
            draft.revision(),
            p.value(),
            draft.id())
        > 0;
  }

  @Override
  public boolean forgetDraft(PartnershipId p, String draft) {
    sql.update("delete from draft_revision where partnership = ? and draft = ?", p.value(), draft);
    return sql.update("delete from draft where partnership = ? and id = ?", p.value(), draft) > 0;
  }

  /**
   * Returns true for an open draft and otherwise null, because the unique key allows many nulls but
   * only one true.
   */
  private static @Nullable Boolean written(DraftRow draft) {
    return draft.state() == DraftRow.State.OPEN ? true : null;
  }

  @Override
  public void revise(PartnershipId p, String draft, RevisionRow revision, PolicyText text) {
    sql.update(
        "insert into draft_revision (partnership, draft, revision, person, written_at, kind,"
            + " undoes, text, examples, changes) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        p.value(),
        draft,
        revision.revision(),
        revision.by().value(),
        ColumnTimes.kept(revision.at()),
        word(revision.kind()),
        revision.undoes(),
        Packed.pack(text.text()),
        Packed.pack(text.examples()),
        Packed.pack(written(revision.changes())));
  }

  @Override
  public List<RevisionRow> revisions(PartnershipId p, String draft) {
    return Ascii.all(draft)
        ? sql.query(
            "select revision, person, written_at, kind, undoes, changes from draft_revision"
                + " where partnership = ? and draft = ? order by revision",
            SqlDrafts::revision,
            List.of(p.value(), draft))
        : List.of();
  }

  @Override
  public Optional<PolicyText> text(PartnershipId p, String draft, int revision) {
    return Ascii.all(draft)
        ? sql
            .query(
                "select text, examples from draft_revision"
                    + " where partnership = ? and draft = ? and revision = ?",
                row ->
                    new PolicyText(
                        Packed.unpack(row.getBytes("text")),
                        Packed.unpack(row.getBytes("examples"))),
                List.of(p.value(), draft, revision))
            .stream()
            .findFirst()
        : Optional.empty();
  }

  @Override
  public int forget(PartnershipId p, Instant before) {
    return sql.update(
        "delete from draft_revision where partnership = ? and written_at < ? and draft in"
            + " (select id from draft where partnership = ? and state = 'published')",
        p.value(),
        ColumnTimes.compared(before),
        p.value());
  }

  @Override
  public void keepExamples(PartnershipId p, int framework, String examples) {
    sql.update(
        "insert into framework_examples (partnership, framework, text) values (?, ?, ?)",
        p.value(),
        framework,
        Packed.pack(examples));
  }

  @Override
  public Optional<String> examples(PartnershipId p, int framework) {
    return sql
        .query(
            "select text from framework_examples where partnership = ? and framework = ?",
            row -> Packed.unpack(row.getBytes("text")),
            List.of(p.value(), framework))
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
        changes(Packed.unpack(row.getBytes("changes"))));
  }

  /** Serialises the changes, separated by control characters that cannot occur in the text. */
  private static String written(List<ChangedSentence> changes) {
    return changes.stream()
        .map(one -> String.join(PART, one.chapter(), one.was(), one.is()))
        .collect(Collectors.joining(END));
  }

  private static List<ChangedSentence> changes(String written) {
    return Stream.of(written.split(END, -1))
        .map(line -> line.split(PART, -1))
        .filter(parts -> parts.length == PARTS)
        .map(parts -> new ChangedSentence(parts[0], parts[1], parts[2]))
        .toList();
  }

  private static String word(Enum<?> one) {
    return one.name().toLowerCase(Locale.ROOT);
  }

  private static String name(String word) {
    return word.toUpperCase(Locale.ROOT);
  }
}
