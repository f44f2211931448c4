package org.candour.engine.referrals;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Organisation;
import org.candour.domain.body.Register;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.family.Family;
import org.candour.engine.validation.KnownEntry;

/**
 * One of a case's referrals, with corrections applied.
 *
 * @param entry the entry that holds its answers, dated when the referral was received
 * @param framework the version of the policy whose form was filled in
 * @param people the person referred, then the others
 * @param acceptance the opening of the review of another type as which it was accepted
 */
public record CaseReferral(
    KnownEntry entry,
    String review,
    Framework framework,
    String type,
    String agency,
    Map<String, Value> answers,
    List<ReferredPerson> people,
    Optional<CaseReferral> acceptance) {
  public static final String WITHHELD = "You cannot read this referral.";

  private static final Set<Meaning> ACCOUNTS =
      Set.of(Meaning.ACCOUNT, Meaning.PRESENT_SAFETY, Meaning.PROCEEDINGS);

  /** A question and its answer. */
  public record Answer(Field field, Value value) {}

  public long sequence() {
    return entry.sequence();
  }

  public EventTime received() {
    return entry.happened();
  }

  public boolean openedReview() {
    return entry.event() instanceof ReviewEvent.ReviewOpened;
  }

  /** Whether it opened its case as another of the partnership's own types than it asked for. */
  public boolean openedAnotherOwnType() {
    return acceptance.filter(opening -> !opening.isLedElsewhere()).isPresent();
  }

  /** Returns the entry that holds the answer to a question. */
  public long sequenceOf(Field question) {
    return acceptance
        .filter(opening -> askedOnAcceptance().contains(question))
        .orElse(this)
        .sequence();
  }

  /** Whether it is stored as a {@link ReferralNote}. */
  public boolean isNote() {
    return entry.event() instanceof NoteEvent;
  }

  public boolean opened(ReviewStatus status) {
    return openedReview() && review.equals(status.review());
  }

  /** Whether it has any answer besides who sent it. */
  boolean saysAnything() {
    return formFields()
        .anyMatch(
            field -> answers.get(field.id()) != null && !framework.facts().containsKey(field.id()));
  }

  /** Whether it answers a question, which another type of review may word differently. */
  boolean answers(Field question) {
    return formFields()
        .filter(own -> asksTheSame(own, question))
        .anyMatch(
            own ->
                !(answers.getOrDefault(own.id(), new Value.NotKnown()) instanceof Value.NotKnown));
  }

  /** Whether two forms' questions are the same, or ask for the same kind of account. */
  public static boolean asksTheSame(Field one, Field other) {
    return ACCOUNTS.contains(one.meaning())
        ? one.meaning() == other.meaning()
        : one.id().equals(other.id()) && one.label().equals(other.label());
  }

  /**
   * Names the organisation, as far as the reader may see it, and its agency. An agency can stand
   * for many organisations, such as every school.
   */
  public String from() {
    Optional<String> organisation = Referrer.detail(answers, Referrer.ORGANISATION);
    if (agency.isEmpty()) {
      return organisation.orElse(Referrer.UNLISTED);
    }
    String listed = framework.register().agencyName(agency);
    return organisation
        .filter(name -> isUnderPolicyAgency() && !Organisation.isSameName(name, listed))
        .map(name -> name + " (" + listed + ")")
        .orElse(listed);
  }

  /**
   * Names the organisation alone, as it is listed, or its agency if the reader sees no other name.
   */
  public String sender(Register register) {
    Optional<String> organisation =
        Referrer.detail(answers, Referrer.ORGANISATION)
            .filter(name -> agency.isEmpty() || isUnderPolicyAgency());
    return organisation
        .map(
            name ->
                register.agencies().stream()
                    .map(Agency::name)
                    .filter(listed -> Organisation.isSameName(name, listed))
                    .findFirst()
                    .orElse(name))
        .orElseGet(() -> agency.isEmpty() ? Referrer.UNLISTED : register.agencyName(agency));
  }

  private boolean isUnderPolicyAgency() {
    return framework.register().agency(agency).filter(known -> !known.isOrganisation()).isPresent();
  }

  /** Returns the name by which documents cite it. */
  public String title() {
    return laterReview().map(name -> "Opening of “" + name + "”").orElse("Referral from " + from());
  }

  /** Names the review that it opened in an existing case. Its agency may not have written it. */
  public Optional<String> laterReview() {
    return framework
        .pathway(type)
        .map(ReviewType::name)
        .filter(name -> openedReview() && !review.equals(ReviewEvent.ReviewOpened.FIRST));
  }

  public Map<String, Value> facts() {
    return people.get(0).facts().orElse(Map.of());
  }

  /** Returns its people as it describes them, which may differ from the case's family. */
  public Family family() {
    return ReferredPerson.asFamily(people, framework);
  }

  /**
   * Returns the answers that papers and reports may quote, which leaves out the details of the
   * referrer and the family.
   *
   * @param current the type of the review that quotes it, under the policy that now applies
   */
  public List<Answer> quotable(ReviewType current) {
    Map<String, Value> given = new HashMap<>(openedReview() ? Map.of() : facts());
    given.putAll(answers);
    Stream<Field> accounts =
        framework.facts().values().stream().filter(fact -> ACCOUNTS.contains(fact.meaning()));
    List<Answer> quotable = new ArrayList<>();
    for (Field field : Stream.concat(questions(current), accounts).toList()) {
      Value value = given.remove(field.id());
      if (value != null) {
        quotable.add(new Answer(field, value));
      }
    }
    return quotable;
  }

  /** Returns its questions. The referral that opened a review follows it to a newer policy. */
  public Stream<Field> questions(ReviewType current) {
    return Stream.concat(
        askedOnAcceptance().stream(),
        fields(
            openedReview() && current.id().equals(type)
                ? current
                : framework.pathway(type).orElse(current)));
  }

  /** Returns the questions that were answered when it was accepted, such as which area leads. */
  public List<Field> askedOnAcceptance() {
    return acceptance.stream()
        .flatMap(CaseReferral::formFields)
        .filter(
            field ->
                answers.containsKey(field.id()) && !entry.event().answers().containsKey(field.id()))
        .toList();
  }

  /** Whether this opening was made from that referral. */
  boolean accepts(CaseReferral sent) {
    return openedReview()
        && !sent.openedReview()
        && review.equals(sent.review())
        && entry.entry().metadata().recorded().equals(sent.entry().entry().metadata().recorded())
        && (isLedElsewhere() ? agreesWith(sent) : changesTypeOf(sent));
  }

  private boolean isLedElsewhere() {
    return framework.pathway(type).filter(ReviewType::isLedElsewhere).isPresent();
  }

  private boolean agreesWith(CaseReferral sent) {
    return formFields()
        .map(Field::id)
        .filter(id -> answers.containsKey(id) && sent.answers().containsKey(id))
        .allMatch(id -> Objects.equals(answers.get(id), sent.answers().get(id)));
  }

  /** Accepting a referral reports an opening at the time of its receipt. */
  private boolean changesTypeOf(CaseReferral sent) {
    EntryMetadata opening = entry.entry().metadata();
    return !type.equals(sent.type())
        && opening.basis() == EntryBasis.REPORT
        && sent.entry().entry().event() instanceof FurtherReferralEvent.ReferralAdded added
        && opening.happened().equals(added.received());
  }

  /**
   * Adds the opening's answers, except those that it copied from this referral, and those that are
   * not known because no one was asked.
   */
  CaseReferral acceptedAs(CaseReferral opening) {
    Map<String, Value> all = new HashMap<>(answers);
    for (Field field : opening.formFields().toList()) {
      Value value = opening.answers().get(field.id());
      boolean copied =
          (opening.isLedElsewhere()
                  ? field.meaning() == Meaning.ACCOUNT
                  : ACCOUNTS.contains(field.meaning()))
              && value != null
              && (answers.containsValue(value) || facts().containsValue(value));
      boolean unasked = value instanceof Value.NotKnown && !opening.isLedElsewhere();
      if (value != null && !copied && !unasked) {
        all.putIfAbsent(field.id(), value);
      }
    }
    return new CaseReferral(
        entry, review, framework, type, agency, all, people, Optional.of(opening));
  }

  private Stream<Field> formFields() {
    return framework.pathway(type).stream().flatMap(CaseReferral::fields);
  }

  private static Stream<Field> fields(ReviewType type) {
    return type.referral().questions().stream().map(PathwayQuestion::field);
  }
}
