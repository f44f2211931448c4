package org.candour.deploy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.disclosure.DisclosureGate;
import org.candour.application.common.identifiers.IdentifierSearch;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.request.ServiceEntries;
import org.candour.application.common.store.publication.ReleaseRepository;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReportEvent;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("No text leaves a case except through the disclosure check")
class WaysOutTest {
  private static Set<String> callers(Class<?> owner, String... members) {
    return ProductClasses.ALL.get(owner).getCodeUnitAccessesToSelf().stream()
        .filter(
            access ->
                List.of(members).contains(access.getName())
                    && !access.getOriginOwner().isEquivalentTo(owner))
        .map(access -> access.getOriginOwner().getSimpleName())
        .collect(Collectors.toSet());
  }

  /**
   * The others write the partnership's own journal, erasures, confirmations or text from the
   * policy.
   */
  @Test
  void typed_text_enters_a_journal_through_the_gate() {
    Set<String> writers = callers(JournalWriter.class, "append", "appendAndReturnStored");
    writers.removeAll(callers(DisclosureGate.class, "pass"));
    assertThat(writers)
        .containsExactlyInAnyOrder(
            "AgendaRaiser",
            "AppointmentBackfill",
            "CaseEraser",
            "PartnershipJournal",
            "ServiceEntries");
    assertThat(callers(ServiceEntries.class, "append"))
        .containsExactlyInAnyOrder(
            "InviteeHandover",
            "JournalCopies",
            "ProtectionBackfill",
            "ProtectionRepeater",
            "ReferralCopies",
            "ReferredTextService",
            "RestoreEntryWriter");
  }

  /** The business handler only takes a meeting down. */
  @Test
  void only_searched_releases_become_public() {
    assertThat(callers(ReleaseRepository.class, "save")).containsExactly("PublicationService");
    assertThat(callers(PublicationEvent.ReleasePublished.class, "<init>"))
        .containsExactly("ReleaseEventMapper");
    assertThat(callers(BusinessEvent.MeetingPublished.class, "<init>"))
        .containsExactlyInAnyOrder("MeetingPublisher", "BusinessCommandHandler");
    assertThat(callers(ReleaseRow.class, "<init>"))
        .containsExactlyInAnyOrder(
            "PublicationService", "PublicMeetings", "BulletinContent", "SqlReleaseRepository");
  }

  /**
   * Erasure uses the searches to find copies, and a shared finding to notice a detail that was
   * added.
   */
  @Test
  void no_feature_has_a_check_of_its_own() {
    assertThat(callers(IdentifierSearch.class, "<init>"))
        .containsExactlyInAnyOrder(
            "DisclosureCheck", "ErasedWords", "SharedTexts", "DetailSearch", "NameRedactor");
    // An audit's entry holds no text: it only marks its report as printed from the record.
    assertThat(callers(ReportEvent.ReportFiguresFrozen.class, "<init>"))
        .containsExactlyInAnyOrder("FigureFreezer", "AuditReportService");
  }
}
