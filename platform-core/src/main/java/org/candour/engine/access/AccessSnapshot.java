package org.candour.engine.access;

import java.time.LocalDate;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;

/**
 * Who may see a case, in a form that a list can store and apply to any reader on a later day. It
 * holds ids and codes only. Where it cannot be sure, it says so, and the journal must be asked.
 *
 * @param parties the codes of the case's parties
 * @param readers the full readers of each review, except one with an incomplete pair of blind steps
 * @param excluded the ids of the people to whom the case is closed
 * @param auditingBlind those of them who are auditing it blind
 * @param blind whether a pair of blind steps is incomplete, so that some readers see another case
 */
public record AccessSnapshot(
    Codes parties,
    Map<String, Codes> readers,
    Set<String> excluded,
    Set<String> auditingBlind,
    Declarations declarations,
    Plan plan,
    boolean blind) {
  /** Stands for monitors who can be told only from the case's facts. */
  static final String UNKNOWN_MONITORS = "?";

  /**
   * A set of party codes.
   *
   * @param until the last day of those that end
   */
  public record Codes(Set<String> codes, Map<String, LocalDate> until) {
    static Codes of(Collection<Parties.Party> parties) {
      Set<String> codes = new TreeSet<>();
      Map<String, LocalDate> until = new TreeMap<>();
      for (Parties.Party party : parties) {
        codes.add(party.code());
        party.until().ifPresent(day -> until.put(party.code(), day));
      }
      parties.stream()
          .filter(party -> party.until().isEmpty())
          .forEach(party -> until.remove(party.code()));
      return new Codes(codes, until);
    }

    public boolean includes(AccessProfile reader) {
      return reader.parties().stream()
          .anyMatch(
              code ->
                  codes.contains(code)
                      && !reader.day().isAfter(until.getOrDefault(code, LocalDate.MAX)));
    }
  }

  /**
   * The declarations that have been made, by person id.
   *
   * @param conflictEnded the people whose conflict of interest has been dealt with
   * @param required false in a matter, which needs none
   */
  public record Declarations(
      Map<String, Set<String>> made, Set<String> conflictEnded, boolean required) {}

  /**
   * Who sees the action plan besides the full readers and the actions' owners.
   *
   * @param monitors the codes of those with a duty that follows a decision, by review
   * @param authors the ids of the people who agreed an action, who see what they wrote
   */
  public record Plan(Map<String, Set<String>> monitors, Set<String> authors) {
    static final Plan NONE = new Plan(Map.of(), Set.of());
  }

  /** Whether the reader can open the case. They may still have to make declarations. */
  public boolean opensFor(AccessProfile reader) {
    return !excludes(reader.person())
        && (reader.everyCase().isPresent() || parties.includes(reader));
  }

  /** Whether the case opens for them only as the family contact, who acts for no agency. */
  public boolean onlyLeadsContact(AccessProfile reader) {
    Set<String> others = new HashSet<>(reader.parties());
    others.remove(Parties.familyLead(reader.person()));
    return !opensFor(new AccessProfile(reader.person(), reader.day(), reader.everyCase(), others));
  }

  public boolean excludes(PersonId person) {
    return excluded.contains(person.value());
  }

  /**
   * Whether they are a full reader of a review.
   *
   * @param review {@link ReviewType#OF_CASE} for what belongs to no single review
   */
  public boolean reads(AccessProfile reader, String review) {
    if (excludes(reader.person())) {
      return false;
    }
    if (reader.everyCase().isPresent()) {
      return true;
    }
    return review.equals(ReviewType.OF_CASE)
        ? readers.values().stream().anyMatch(codes -> codes.includes(reader))
        : Optional.ofNullable(readers.get(review))
            .filter(codes -> codes.includes(reader))
            .isPresent();
  }

  /** Whether they must make a declaration, under the rules in force, before they see any more. */
  public boolean awaitsDeclaration(AccessProfile reader, CaseAccessRules rules) {
    String person = reader.person().value();
    return declarations.required()
        && reader.everyCase().isEmpty()
        && !OutstandingDeclarations.among(
                rules.declarations().values(),
                declarations.made().getOrDefault(person, Set.of()),
                declarations.conflictEnded().contains(person))
            .isEmpty();
  }

  /**
   * Whether a reader who can open the case sees all of a review's recommendations and actions.
   *
   * @param agencies those that they represent
   */
  public boolean showsPlan(AccessProfile reader, Set<String> agencies, String review) {
    Set<String> monitors = plan.monitors().getOrDefault(review, Set.of());
    return reads(reader, review)
        || reader.parties().stream().anyMatch(monitors::contains)
        || agencies.stream().map(PlanReaders::staffOf).anyMatch(monitors::contains);
  }

  /** Whether {@link #showsPlan} tells all that a reader who can open the case sees of its plan. */
  public boolean isSureOfPlan(AccessProfile reader, Set<String> agencies) {
    boolean author = plan.authors().contains(reader.person().value());
    return !blind
        && plan.monitors().entrySet().stream()
            .filter(review -> author || review.getValue().contains(UNKNOWN_MONITORS))
            .allMatch(review -> showsPlan(reader, agencies, review.getKey()));
  }
}
