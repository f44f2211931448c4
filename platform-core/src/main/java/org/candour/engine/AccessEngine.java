package org.candour.engine;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.AccessDecision;
import org.candour.engine.access.AccessProfile;
import org.candour.engine.access.AccessRules;
import org.candour.engine.access.AccessSnapshot;
import org.candour.engine.access.CaseReadership;
import org.candour.engine.access.CaseVisibilityFilter;
import org.candour.engine.access.NameSnapshot;
import org.candour.engine.access.OutstandingDeclarations;
import org.candour.engine.access.Parties;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.participants.AccessManagementRights;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Journal;

/**
 * Decides who may open a case, and what each person may read in it. Like those of {@link Engine},
 * its functions are pure.
 */
public final class AccessEngine {
  private AccessEngine() {}

  /**
   * Returns whether a person has access to a case now, and why. A denial carries no reasons,
   * because it must not reveal that the case exists.
   *
   * @param assessment the current assessment of the whole journal
   */
  public static AccessDecision checkAccess(
      CaseFile caseFile, Assessment assessment, PersonId person) {
    return new AccessRules(caseFile, assessment).of(person);
  }

  /**
   * Checks access from the person's current profile, which is quicker for checking several cases.
   */
  public static AccessDecision checkAccess(
      CaseFile caseFile, Assessment assessment, AccessProfile profile) {
    return new AccessRules(caseFile, assessment).of(profile);
  }

  /** Like {@link #checkAccess}, but quicker for checking several people. */
  public static Function<PersonId, AccessDecision> accessChecker(
      CaseFile caseFile, Assessment assessment) {
    return new AccessRules(caseFile, assessment).decisions();
  }

  /**
   * Returns the parties to a case and the people excluded from it. Case lists are filtered by
   * these.
   */
  public static Parties parties(CaseFile caseFile, Assessment assessment) {
    return new AccessRules(caseFile, assessment).parties();
  }

  /** Returns a case's access in the form that lists store. */
  public static AccessSnapshot accessSnapshot(
      CaseFile caseFile, Assessment assessment, Parties parties) {
    return new AccessRules(caseFile, assessment).snapshot(parties);
  }

  /**
   * Returns the parties that a person belongs to at an instant, under every framework version that
   * a case may use.
   */
  public static AccessProfile accessProfile(
      FrameworkHistory frameworks, Appointments appointments, PersonId person, Instant moment) {
    return AccessProfile.of(frameworks, appointments, person, moment);
  }

  /** Returns the declarations that a person must still make before seeing a case's papers. */
  public static List<CaseAccessRules.Declaration> outstandingDeclarations(
      CaseFile caseFile, Assessment assessment, PersonId person) {
    return OutstandingDeclarations.by(person, caseFile, assessment);
  }

  /** Returns whether a person has access to a case and has yet to make its declarations. */
  public static boolean mustDeclare(CaseFile caseFile, Assessment assessment, PersonId person) {
    return new CaseReadership().mustDeclare(caseFile, assessment, person);
  }

  /** Returns whether a person decides access requests for a case. */
  public static boolean decidesAccessRequests(
      CaseFile caseFile, Assessment assessment, PersonId person) {
    return accessManager(caseFile, assessment, person)
        .map(AccessManagementRights::decidesRequests)
        .orElse(false);
  }

  /**
   * Returns the body with whose other members a person must decide access requests jointly, if any.
   */
  public static Optional<Owner.OfBody> jointAccessBody(
      CaseFile caseFile, Assessment assessment, PersonId person) {
    return accessManager(caseFile, assessment, person).flatMap(AccessManagementRights::jointBody);
  }

  /** Returns whether a person may declare a conflict of interest for others in a case. */
  public static boolean canDeclareConflicts(
      CaseFile caseFile, Assessment assessment, PersonId person) {
    return accessManager(caseFile, assessment, person)
        .map(AccessManagementRights::canDeclareConflicts)
        .orElse(false);
  }

  private static Optional<AccessManagementRights> accessManager(
      CaseFile caseFile, Assessment assessment, PersonId person) {
    Authority authority = caseFile.authorityAt(assessment.about());
    return authority
        .framework()
        .map(today -> new AccessManagementRights(today, authority, assessment, person));
  }

  /** Returns a case's access requests, temporary grants and conflicts of interest. */
  public static AccessRecord access(CaseFile caseFile) {
    return AccessRecord.of(caseFile.journal());
  }

  /** Like {@link #access}, using only the entries recorded before an instant. */
  public static AccessRecord accessBefore(CaseFile caseFile, Instant instant) {
    return AccessRecord.of(
        Journal.of(
            caseFile.journal().stream()
                .filter(e -> e.metadata().recorded().isBefore(instant))
                .toList()));
  }

  /** Returns a case as one person may currently see it, and what is withheld. */
  public static VisibleCase visibleTo(CaseFile caseFile, Assessment assessment, PersonId by) {
    return visibleTo(caseFile, assessment, assessment, by);
  }

  /**
   * Returns a case as one person may currently see it, and what is withheld.
   *
   * @param assessment the assessment being viewed, possibly as of an earlier time
   * @param now the current assessment; visibility depends on the person's roles today
   */
  public static VisibleCase visibleTo(
      CaseFile caseFile, Assessment assessment, Assessment now, PersonId by) {
    return new CaseVisibilityFilter(caseFile, now, by).of(assessment);
  }

  /** What one person may see of a case, for questions that need less than the whole view. */
  public static CaseVisibilityFilter visibility(
      CaseFile caseFile, Assessment assessment, PersonId person) {
    return new CaseVisibilityFilter(caseFile, assessment, person);
  }

  /**
   * Builds the visibility filter from the person's current profile, which is quicker for filtering
   * several cases.
   */
  public static CaseVisibilityFilter visibility(
      CaseFile caseFile, Assessment assessment, AccessProfile profile) {
    return new CaseVisibilityFilter(caseFile, assessment, profile.person(), Optional.of(profile));
  }

  /** Returns what a list needs to name each review of a case. A matter goes by its type. */
  public static List<NameSnapshot> nameSnapshots(CaseFile caseFile, Assessment assessment) {
    return assessment.reviews().stream()
        .filter(review -> !review.type().isMatter())
        .map(review -> NameSnapshot.of(caseFile, assessment, review))
        .toList();
  }
}
