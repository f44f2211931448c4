package org.candour.engine.family;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.framework.FactUse;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;

/**
 * Decides which of a framework's facts belong to each subject. Every fact that a referral asks for
 * is a subject's own, unless its meaning shows that it describes the incident. A further subject
 * shares those with the first until they are given their own.
 */
public record SubjectFields(Framework framework) {
  /**
   * Whether a fact is the case's, so that it holds for each subject who has no answer of their own.
   */
  public static boolean isShared(Field fact) {
    return fact.meaning().isShared() && fact.meaning() != Meaning.INCIDENT_DATE;
  }

  /** Whether each subject is asked for it. Of the facts about the incident, only dates are. */
  public static boolean isAskedOfEach(Field fact) {
    return !isShared(fact) || fact.kind().is(Meaning.Shape.DATE);
  }

  /**
   * Returns a new subject's answers, with a date of the incident that was left blank as "not
   * known".
   */
  public static Map<String, Value> withOwnDate(List<Field> asked, Map<String, Value> answers) {
    return withNoDateShared(
        asked.stream().filter(fact -> fact.meaning() == Meaning.INCIDENT_DATE).toList(), answers);
  }

  /**
   * Does so for every date, because the case's dates are not those of someone who joins it later.
   */
  public static Map<String, Value> withNoDateShared(List<Field> asked, Map<String, Value> answers) {
    Map<String, Value> own = new HashMap<>(answers);
    asked.stream()
        .filter(fact -> fact.kind().is(Meaning.Shape.DATE))
        .forEach(fact -> own.putIfAbsent(fact.id(), new Value.NotKnown()));
    return own;
  }

  /** Returns the facts that can be recorded for a further subject, in the framework's order. */
  public List<Field> all() {
    return askedBy(List.copyOf(framework.reviews().values()));
  }

  /** Returns the ids of the facts that describe one person, and that subjects never share. */
  public Stream<String> own() {
    return Stream.concat(
            all().stream().filter(fact -> !fact.meaning().isShared()),
            framework.facts().values().stream().filter(isDetail()))
        .map(Field::id);
  }

  /** Whether a fact, or the referral question that repeats it, describes one person. */
  public boolean isOwn(String id) {
    return own().anyMatch(id::equals);
  }

  /** Returns the facts to ask for in a case with reviews of these types. */
  public List<Field> askedBy(List<ReviewType> types) {
    return framework.facts().values().stream()
        .filter(isDetail().negate())
        .filter(
            fact ->
                isInReferral(fact, types)
                    || (fact.meaning().describesSubject()
                        && !isInReferral(fact, framework.reviews().values())))
        .toList();
  }

  /** Returns those that a referral asks for. It leaves out any for which no review has a use. */
  public List<Field> askedAtReferral(ReviewType type) {
    Set<String> used = FactUse.usedBy(List.of(type), framework);
    return askedBy(List.of(type)).stream()
        .filter(
            fact ->
                used.contains(fact.id()) || FactUse.usedByReviews(framework).contains(fact.id()))
        .toList();
  }

  private static boolean isInReferral(Field fact, Collection<ReviewType> types) {
    for (ReviewType type : types) {
      if (type.referral().facts().contains(fact.id())) {
        return true;
      }
    }
    return false;
  }

  /** Tests whether a fact is kept with the family member, like their name. */
  private Predicate<Field> isDetail() {
    List<Field> details =
        FamilyFields.ofSubject().stream()
            .flatMap(detail -> FamilyFields.factFor(detail.id(), framework).stream())
            .toList();
    return fact -> fact.meaning().identifiesSubject() || details.contains(fact);
  }

  /** Returns the case's facts with those of the family's further subjects. */
  public Facts withSubjects(Facts ofCase, Family family) {
    Map<String, Map<String, Value>> others = new LinkedHashMap<>();
    for (FamilyMember relative : family.relatives()) {
      Map<String, Value> answers = family.furtherSubjects().get(relative.id());
      if (answers != null) {
        others.put(relative.id(), ownFacts(ofCase, relative, answers));
      }
    }
    return new Facts(ofCase.values(), others, ofCase.meanings());
  }

  /** Returns a referral's facts with those of its further subjects, by their index as relatives. */
  public Facts ofReferral(
      Facts ofCase, List<Map<String, Value>> relatives, Map<Integer, Map<String, Value>> subjects) {
    Map<String, Map<String, Value>> others = new LinkedHashMap<>();
    new TreeMap<>(subjects)
        .forEach(
            (index, answers) -> {
              FamilyMember member =
                  new FamilyMember(Family.relativeId(index + 1L), relatives.get(index));
              others.put(member.id(), ownFacts(ofCase, member, answers));
            });
    return new Facts(ofCase.values(), others, framework.meanings());
  }

  /** Returns the facts of one further subject, as if the case were about them alone. */
  public Facts factsOf(FamilyMember member, Map<String, Value> answers, Facts ofCase) {
    return ofCase.ofFurtherSubject(ofCase.values()).with(ownFacts(ofCase, member, answers));
  }

  /** An unanswered fact of their own is unknown, whatever it is for the first subject. */
  private Map<String, Value> ownFacts(
      Facts ofCase, FamilyMember member, Map<String, Value> answers) {
    Map<String, Value> own = new HashMap<>();
    Meanings meanings = ofCase.meanings().forFurtherSubject();
    Stream.concat(
            own(),
            ofCase.values().keySet().stream().filter(id -> meanings.of(id).identifiesSubject()))
        .forEach(id -> own.put(id, new Value.NotKnown()));
    own.putAll(answers);
    member.name().ifPresent(name -> own.put(FamilyFields.NAME, new Value.Text(name)));
    member
        .otherNames()
        .ifPresent(names -> own.put(FamilyFields.OTHER_NAMES, new Value.Text(names)));
    member.born().ifPresent(born -> own.put(FamilyFields.BORN, born));
    member.diedOn().ifPresent(day -> own.put(FamilyFields.DIED_ON, day));
    for (Field fact : framework.facts().values()) {
      if (fact.meaning() == Meaning.SUBJECT_BIRTH) {
        member.born().ifPresent(born -> own.put(fact.id(), born));
      } else if (fact.meaning() == Meaning.SUBJECT_DEATH) {
        member.diedOn().ifPresent(day -> own.put(fact.id(), day));
      } else if (member.hasDied()
          && fact.meaning() == Meaning.SUBJECT_DIED
          && isAskedIn(ofCase, fact)
          && fact.yesAnswers().size() == 1) {
        own.put(fact.id(), fact.yesAnswers().get(0));
      }
    }
    for (Field detail : FamilyFields.ofSubject()) {
      Value value = member.details().get(detail.id());
      if (value != null) {
        FamilyFields.factFor(detail.id(), framework)
            .filter(fact -> fact.validate(value).isEmpty())
            .ifPresent(fact -> own.put(fact.id(), value));
      }
    }
    return Map.copyOf(own);
  }

  /** A policy may ask whether a child died, and separately whether an adult did. */
  private static boolean isAskedIn(Facts ofCase, Field fact) {
    List<String> answered =
        ofCase
            .idsOf(fact.meaning())
            .filter(id -> !(ofCase.of(id) instanceof Value.NotKnown))
            .toList();
    return answered.isEmpty() || answered.contains(fact.id());
  }

  /** Explains why none of these types of review accepts a person; empty if one does. */
  public static Optional<Reason> refusal(List<ReviewType> types, Facts person) {
    List<Reason> reasons =
        types.stream()
            .flatMap(
                type ->
                    type
                        .onlyWhen()
                        .map(condition -> condition.evaluate(person))
                        .filter(finding -> finding.answer() != Answer.YES)
                        .map(finding -> refusal(type, finding))
                        .stream())
            .toList();
    return reasons.size() < types.size() ? Optional.empty() : reasons.stream().findFirst();
  }

  private static Reason refusal(ReviewType type, Finding finding) {
    String message = "This person cannot be a subject of “" + type.name() + "”";
    if (finding.answer() == Answer.NOT_KNOWN) {
      return Reason.input("member", message + " while " + finding.why() + ".")
          .withRemedy("Answer that question for them.");
    }
    return Reason.input(
            "member",
            message + ": going by your answers about them, it is not the right type of review.")
        .withRemedy(
            type.otherwise().map(text -> text + " ").orElse("")
                + "Keep them as a family member here. Make a separate referral for them, then link the two cases.");
  }
}
