package org.candour.persistence.jpa;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.store.policy.ChangedSentence;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/** One revision of a policy draft. Its text, examples and changes are compressed. */
@Entity
@Table(name = "draft_revision")
@IdClass(JpaDraftRevision.Key.class)
@NamedQuery(
    name = "draftRevision.history",
    query =
        "select r.revision, r.person, r.writtenAt, r.kind, r.undoes, r.changes"
            + " from JpaDraftRevision r where r.partnership = :p and r.draft = :draft"
            + " order by r.revision")
@NamedQuery(
    name = "draftRevision.find",
    query =
        "select r from JpaDraftRevision r where r.partnership = :p and r.draft = :draft"
            + " and r.revision = :revision")
@NamedQuery(
    name = "draftRevision.deleteAll",
    query = "delete from JpaDraftRevision r where r.partnership = :p and r.draft = :draft")
public class JpaDraftRevision {
  private static final String FIELD_SEPARATOR = "\u001f";
  private static final String RECORD_SEPARATOR = "\u001e";
  private static final int FIELD_COUNT = 3;

  @Id String partnership;
  @Id String draft;
  @Id int revision;
  String person;

  @Column(name = "written_at")
  Instant writtenAt;

  String kind;
  int undoes;
  byte[] text;
  byte[] examples;
  byte[] changes;

  @SuppressWarnings("NullAway.Init")
  JpaDraftRevision() {}

  public JpaDraftRevision(
      PartnershipId partnership, String draft, RevisionRow row, PolicyText text) {
    this.partnership = partnership.value();
    this.draft = draft;
    this.revision = row.revision();
    this.person = row.by().value();
    this.writtenAt = row.at();
    this.kind = row.kind().name().toLowerCase(Locale.ROOT);
    this.undoes = row.undoes();
    this.text = TextCompression.compress(text.text());
    this.examples = TextCompression.compress(text.examples());
    this.changes = TextCompression.compress(toColumn(row.changes()));
  }

  public PolicyText text() {
    return new PolicyText(TextCompression.decompress(text), TextCompression.decompress(examples));
  }

  /** Maps a result of the history query, which leaves out the large texts. */
  public static RevisionRow historyRow(Object[] columns) {
    return new RevisionRow(
        (Integer) columns[0],
        new PersonId((String) columns[1]),
        (Instant) columns[2],
        RevisionRow.Kind.valueOf(((String) columns[3]).toUpperCase(Locale.ROOT)),
        (Integer) columns[4],
        parseChanges(TextCompression.decompress((byte[]) columns[5])));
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

  private static List<ChangedSentence> parseChanges(String written) {
    return Stream.of(written.split(RECORD_SEPARATOR, -1))
        .map(line -> line.split(FIELD_SEPARATOR, -1))
        .filter(parts -> parts.length == FIELD_COUNT)
        .map(parts -> new ChangedSentence(parts[0], parts[1], parts[2]))
        .toList();
  }

  static class Key extends CompositeKey {
    private static final long serialVersionUID = 1L;
    String partnership = "";
    String draft = "";
    int revision;

    @Override
    List<Object> parts() {
      return List.of(partnership, draft, revision);
    }
  }
}
