package org.candour.engine.involved;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.ruling.Authority;
import org.candour.framework.Framework;
import org.candour.pathway.Owner;
import org.candour.tenancy.PersonId;

/** What somebody may say about who opens a case. */
public record AccessManager(
    Framework framework, Authority authority, Assessment now, PersonId person) {

  /** Whether they answer requests: the business unit, and whoever the framework names. */
  public boolean answers() {
    return runs() || framework.access().answeredBy().stream().anyMatch(this::holds);
  }

  /** The body for which they answer only together with its other members; empty: not so. */
  public Optional<Owner.OfBody> together() {
    List<Owner> theirs =
        runs() ? List.of() : framework.access().answeredBy().stream().filter(this::holds).toList();
    return theirs.stream().allMatch(Owner.OfBody.class::isInstance)
        ? theirs.stream().map(Owner.OfBody.class::cast).findFirst()
        : Optional.empty();
  }

  /** Whether they may declare a conflict of interest about others: also a chair in the case. */
  public boolean declares() {
    return runs() || chairs();
  }

  /** The agencies for which they say who answers in the case: their own, or all for the unit. */
  public Set<String> namesFor(CaseFile caseFile) {
    return new Concerned(caseFile, now)
        .agencies().keySet().stream()
            .filter(agency -> runs() || isContact(person, agency, authority, caseFile))
            .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Whether somebody is the contact of an agency in a case, or stands in while none is set: for
   * whom the case opens then, whoever holds the policy's contact post before all others.
   */
  public static boolean isContact(
      PersonId person, String agency, Authority authority, CaseFile caseFile) {
    if (!authority.speaksFor(person, agency)) {
      return false;
    }
    Set<PersonId> standIns = new StandIns(authority).contacts(agency);
    return AccessRecord.of(caseFile.journal())
        .part(agency)
        .contact()
        .map(person::equals)
        .orElseGet(() -> standIns.isEmpty() || standIns.contains(person));
  }

  private boolean runs() {
    return authority.runs(person);
  }

  private boolean holds(Owner owner) {
    return owner.isHeldBy(person, authority.day(), authority.seats(framework, now.facts()));
  }

  /** Whether they chair a body that the case has come to, for a decision, endorsement or duty. */
  private boolean chairs() {
    return now.reviews().stream()
        .flatMap(review -> review.steps().stream())
        .filter(Concerned::live)
        .flatMap(step -> body(step.step().owner()).stream())
        .distinct()
        .anyMatch(body -> holds(new Owner.ChairOf(body, body)));
  }

  private static Optional<String> body(Owner owner) {
    return owner instanceof Owner.OfBody it
        ? Optional.of(it.body())
        : owner instanceof Owner.ChairOf it ? Optional.of(it.body()) : Optional.empty();
  }
}
