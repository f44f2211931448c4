package org.candour.engine.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.PartialDate;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.family.Deaths;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Kinship;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates changes to the family. A referrer records it at referral, and the business unit later.
 */
record FamilyValidator(CaseContext context, Family family, ValidationResult result) {
  private static final String MEMBER = "member";

  static void validate(
      FamilyEvent event, CaseContext context, CaseFile caseFile, ValidationResult result) {
    boolean atReferral = context.proposal().events().get(0) instanceof ReviewEvent.CaseOpened;
    if (!atReferral && !context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("Only the business unit can change the family’s details.")
              .withRemedy("Tell the business unit what needs to change."));
      return;
    }

    new FamilyValidator(context, Family.of(caseFile.journal(), Instant.MAX), result)
        .validate(event);
  }

  private void validate(FamilyEvent event) {
    boolean added = event instanceof FamilyEvent.RelativeAdded;
    if (added && family.relatives().size() >= Family.MAX_RELATIVES) {
      refuse(
          MEMBER,
          "A family can have up to "
              + Family.MAX_RELATIVES
              + " people. Remove a person before you add another.");
    } else if (!added && family.member(event.member()).isEmpty()) {
      refuse(MEMBER, "This person is not in the family. They may have been removed.");
    } else if (event instanceof FamilyEvent.SubjectRecorded
        || event instanceof FamilyEvent.SubjectWithdrawn) {
      new SubjectValidator(context, family, result)
          .validate(event, family.member(event.member()).orElseThrow());
    } else if (event instanceof FamilyEvent.RelativeRemoved) {
      if (event.member().equals(Family.SUBJECT)) {
        refuse(MEMBER, "The subject of the review cannot be removed.");
      }
    } else if (!added && event.answers().isEmpty()) {
      refuse("details", "Enter at least one detail to change.");
    } else if (isDeathOfFirstSubject(event)) {
      Deaths.DETAILS.forEach(
          field ->
              result.addViolation(
                  field.validate(event.answers().getOrDefault(field.id(), new Value.NotKnown()))));
      // Any date of birth in their details is only the date on which they were due.
      validateDates(
          family.after(event).subject().with(Map.of(FamilyFields.BORN, new Value.NotKnown())));
    } else if (hasValidAnswers(event)) {
      Family changed = family.after(event);
      FamilyMember member = changed.member(event.member()).orElseThrow();
      if (!member.isSubject()) {
        validateRelationships(member, changed);
        validateDates(member);
      } else {
        validateFirstBeforeBirth(new FamilyMember(member.id(), event.answers()), member);
        if (event.answers().containsKey(FamilyFields.DIED_ON) && member.diedOn().isPresent()) {
          validateDeathOfFirst(changed);
        }
      }
    }
  }

  private boolean isDeathOfFirstSubject(FamilyEvent event) {
    return event.member().equals(Facts.FIRST_SUBJECT)
        && event.answers().keySet().equals(Deaths.WITHDRAWAL.keySet())
        && DeathEntries.agreesWithFacts(event, context);
  }

  private void validateFirstBeforeBirth(FamilyMember given, FamilyMember changed) {
    Facts facts = context.assessment().facts();
    if (!given.isUnborn() && given.born().isEmpty()) {
      return;
    }
    if (Family.saysBorn(facts)) {
      refuse(
          FamilyFields.STATUS,
          "A baby with a date of birth cannot be unborn. If it is a due date, remove it from the case details first.");
    } else if (Family.saysDied(facts) || family.subject().hasDied()) {
      refuse(FamilyFields.STATUS, "A baby who has died cannot be recorded as unborn.");
    } else if (!changed.isUnborn()) {
      refuse(
          FamilyFields.BORN,
          "Select “Unborn”, or remove the due date. A date of birth belongs in the case details.");
    }
  }

  private void validateDeathOfFirst(Family changed) {
    Facts facts = context.assessment().facts();
    Optional<String> saysAlive =
        facts
            .idsOf(Meaning.SUBJECT_DIED)
            .filter(id -> facts.meanings().isNo(id, facts.of(id)))
            .findFirst();
    if (!Family.saysDied(facts) && saysAlive.isPresent()) {
      String question =
          saysAlive.map(context.framework().facts()::get).map(Field::label).orElse(saysAlive.get());
      refuse(
          FamilyFields.DIED_ON,
          "The answer to “"
              + question
              + "” says that this person has not died. Change that answer, or remove the date of death.");
    }
    validateDates(changed.withFacts(facts, context.framework()).subject());
  }

  private boolean hasValidAnswers(FamilyEvent event) {
    List<Field> fields =
        event.member().equals(Family.SUBJECT)
            ? FamilyFields.ofSubject(
                context.framework(), context.assessment().types(), context.assessment().facts())
            : family.fieldsOf(event.member());
    List<Reason> reasons = new ArrayList<>();
    new TreeMap<>(event.answers())
        .forEach(
            (id, value) ->
                fields.stream()
                    .filter(field -> field.id().equals(id))
                    .findFirst()
                    .map(field -> validateAnswer(field, value))
                    .orElseGet(() -> Optional.of(notADetail(id)))
                    .ifPresent(reasons::add));
    reasons.forEach(result::addViolation);
    return reasons.isEmpty();
  }

  /** The usual message lists the options, which for these two fields are people's names. */
  private static Optional<Reason> validateAnswer(Field field, Value value) {
    boolean namesPerson =
        Set.of(FamilyFields.RELATED_TO, FamilyFields.SECOND_RELATED_TO).contains(field.id());
    return field
        .validate(value)
        .map(
            reason ->
                namesPerson
                    ? Reason.input(field.id(), "Select another person in this family.")
                    : reason);
  }

  private static Reason notADetail(String id) {
    return Reason.input(id, "“" + id + "” cannot be recorded here for this person.")
        .withRemedy("If the policy asks for it, record it in the case details.");
  }

  private void validateRelationships(FamilyMember relative, Family changed) {
    if (relative.name().isEmpty() && relative.links().isEmpty()) {
      refuse(FamilyFields.NAME, "Enter a name or select a relationship.");
    }
    requireRelationship(relative, FamilyFields.RELATIONSHIP, FamilyFields.RELATED_TO);
    requireRelationship(relative, FamilyFields.SECOND_RELATIONSHIP, FamilyFields.SECOND_RELATED_TO);
    if (new Kinship(changed).isOwnAncestor(relative.id())) {
      refuse(
          FamilyFields.RELATIONSHIP,
          "These relationships would make this person their own ancestor. Check who is the parent and who is the child.");
    }
  }

  private void requireRelationship(FamilyMember relative, String relationship, String to) {
    Value other = relative.details().get(to);
    if (other != null
        && !other.displayText().equals(Family.SUBJECT)
        && !relative.details().containsKey(relationship)) {
      refuse(relationship, "Select how they are related to the person you chose.");
    }
  }

  private void validateDates(FamilyMember relative) {
    PartialDate today = PartialDate.of(LondonTime.dayOf(context.proposal().now()));
    Optional<PartialDate> born = relative.born().flatMap(Value::knownDay);
    Optional<PartialDate> died = relative.diedOn().flatMap(Value::knownDay);
    if (!relative.isUnborn() && born.filter(today::isBefore).isPresent()) {
      refuse(
          FamilyFields.BORN,
          "The date of birth must be today or in the past. If it is a due date, select “Unborn”.");
    }
    Value status = relative.details().get(FamilyFields.STATUS);
    if (died.isPresent() && status != null && !status.displayText().equals(FamilyFields.DIED)) {
      refuse(FamilyFields.DIED_ON, "Select “Died”, or remove the date of death.");
    } else if (died.filter(today::isBefore).isPresent()) {
      refuse(FamilyFields.DIED_ON, "The date of death must be today or in the past.");
    } else if (died.isPresent() && born.filter(died.get()::isBefore).isPresent()) {
      refuse(FamilyFields.DIED_ON, "The date of death cannot be before the date of birth.");
    }
  }

  private void refuse(String field, String message) {
    result.addViolation(Reason.input(field, message));
  }
}
