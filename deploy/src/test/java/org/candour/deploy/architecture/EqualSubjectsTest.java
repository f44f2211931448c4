package org.candour.deploy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A case's subjects are equals")
class EqualSubjectsTest {
  /**
   * Entries keep one subject's answers as the facts of the case, and the other subjects as
   * relatives.
   */
  private static final Set<String> STORED_ENTRIES =
      Set.of(
          "AgencyDisclosure",
          "AgencySearches",
          "AssessmentFilter",
          "AssignmentNotifier",
          "CaseReferrals",
          "CaseSubject",
          "ContactValidator",
          "Contacts",
          "DeathEntries",
          "ErasedInReferral",
          "Facts",
          "Family",
          "FamilyEntryFormatter",
          "FamilyForAgency",
          "FamilyMember",
          "FamilyValidator",
          "MergedReferral",
          "MissingFacts",
          "RecordLoader",
          "ReferralEvents",
          "ReferralRedaction",
          "ReferredPerson",
          "SubjectAnswers",
          "SubjectFields",
          "SubjectStorage",
          "SubjectValidator",
          "WarnedAddresses");

  private static final Set<String> RELEASED_API = Set.of("FamilyCommandParser", "FamilyResponse");

  private static final Map<Class<?>, Set<String>> FIRST_SUBJECT =
      Map.of(
          Family.class,
          Set.of(
              "SUBJECT",
              "subject",
              "relatives",
              "furtherSubjects",
              "firstErased",
              "relationshipToFirst"),
          FamilyMember.class,
          Set.of("isSubject"),
          Facts.class,
          Set.of("FIRST_SUBJECT", "others"),
          CaseSubject.class,
          Set.of("others", "firstOf", "namesOfFirst", "isFirstErased"));

  @Test
  void only_stored_entries_and_released_fields_have_a_first_subject() {
    Set<String> users = new TreeSet<>();
    FIRST_SUBJECT.forEach(
        (owner, members) ->
            ProductClasses.ALL.get(owner).getAccessesToSelf().stream()
                .filter(access -> members.contains(access.getName()))
                .forEach(access -> users.add(access.getOriginOwner().getSimpleName())));

    assertThat(users)
        .as("a class that uses only the first subject's id")
        .contains("FamilyCommandParser");
    Stream.of(STORED_ENTRIES, RELEASED_API).forEach(users::removeAll);
    assertThat(users).isEmpty();
  }
}
