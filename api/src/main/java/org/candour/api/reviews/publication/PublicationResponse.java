package org.candour.api.reviews.publication;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.CaseView;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.reviews.publication.CopyCheck;
import org.candour.application.reviews.publication.PublicationView;
import org.candour.application.reviews.publication.ReleaseSearch;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.contacts.SignificantDate;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.engine.publication.ReleaseStatus;

/** What a case's reviews publish, as visible to the caller. */
public record PublicationResponse(
    boolean publicPage, List<FamilyDateResponse> familyDates, List<ReleaseResponse> releases)
    implements JsonResponse {

  /** A birthday or anniversary in the coming weeks. */
  public record FamilyDateResponse(LocalDate day, String description, boolean nearToday) {}

  /** What one step publishes. */
  public record ReleaseResponse(
      String review,
      String step,
      ReleaseStatus.Stage stage,
      boolean ruledOut,
      List<ChecklistResponse> checklist,
      List<FileResponse> files,
      Optional<ContentResponse> draft,
      List<String> problems,
      Optional<List<ReleaseSearch.Part>> search,
      Optional<List<CaseIdentifiers.Sought>> searchedFor,
      Optional<List<String>> obstacles,
      Optional<CopyCheck> copyCheck,
      Optional<List<String>> holds,
      List<CheckerResponse> checkers,
      Optional<String> awaiting,
      Optional<PublicReleaseResponse> published,
      Optional<LocalDate> earliestRemoval,
      boolean keptAfterErasure) {

    static ReleaseResponse of(ReleaseView release, CaseView view) {
      ReleaseStatus status = release.status();
      return new ReleaseResponse(
          status.key().review(),
          status.key().step(),
          status.stage(),
          release.isRuledOut(),
          release.checklist().stream()
              .map(
                  item ->
                      new ChecklistResponse(
                          item.name(),
                          item.state(),
                          item.detail(),
                          item.step(),
                          item.rule().id().value()))
              .toList(),
          release.offered().stream()
              .map(
                  file ->
                      new FileResponse(
                          file.file().sequence(), file.file().name(), file.label(), file.version()))
              .toList(),
          status
              .draft()
              .map(
                  draft ->
                      new ContentResponse(
                          draft.number(),
                          draft.event().answer(),
                          draft.event().files(),
                          draft.title(),
                          draft.summary(),
                          draft.reviewer(),
                          draft.editionNote(),
                          draft.themes(),
                          draft.otherNames(),
                          draft.event().files().stream()
                              .map(file -> draft.event().kindOf(file).code())
                              .toList())),
          release.problems().stream().map(Reason::message).toList(),
          release.search().map(ReleaseSearch::parts),
          release.search().map(ReleaseSearch::searchedFor),
          release.search().map(ReleaseSearch::obstacles).filter(found -> !found.isEmpty()),
          release.search().flatMap(ReleaseSearch::copy),
          Optional.of(release.holds()).filter(holds -> !holds.isEmpty()),
          release.checkers().stream()
              .map(
                  person ->
                      new CheckerResponse(
                          person.value(),
                          view.caller().label(person, PersonNames.nameOf(view.names(), person))))
              .toList(),
          status.assignee().map(PersonId::value),
          release
              .published()
              .map(row -> PublicReleaseResponse.of(row, Optional.of(view.reference()), List.of())),
          release.earliestRemoval(),
          status.kept());
    }
  }

  /** One thing that the policy requires first. */
  public record ChecklistResponse(
      String name,
      PublicationChecklist.State state,
      String detail,
      Optional<String> step,
      String rule) {}

  /** A file that may be published. */
  public record FileResponse(long place, String name, String label, Optional<Integer> version) {}

  /** The content of the next edition. */
  public record ContentResponse(
      long number,
      Optional<String> answer,
      List<Long> files,
      String title,
      String summary,
      String reviewer,
      String editionNote,
      List<String> themes,
      String otherNames,
      List<String> fileKinds) {}

  /** A person who can be asked to confirm. */
  public record CheckerResponse(String person, String name) {}

  static PublicationResponse of(PublicationView view) {
    List<SignificantDate> near = view.datesNear(view.today());
    return new PublicationResponse(
        view.publicPage(),
        view.familyDates().stream()
            .map(
                date -> new FamilyDateResponse(date.day(), date.description(), near.contains(date)))
            .toList(),
        view.releases().stream()
            .map(release -> ReleaseResponse.of(release, view.caseView()))
            .toList());
  }
}
