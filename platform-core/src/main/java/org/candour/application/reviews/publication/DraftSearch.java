package org.candour.application.reviews.publication;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.disclosure.DisclosureCheck;
import org.candour.application.common.disclosure.RestrictedTextRefusal;
import org.candour.application.common.disclosure.SearchScope;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.request.CaseLoader;
import org.candour.application.common.request.RequestContext;
import org.candour.document.read.inspect.TextBlock;
import org.candour.document.read.inspect.TextLocation;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.publication.ReleaseDraft;
import org.candour.engine.publication.ReleaseStatus;

/**
 * Runs the disclosure check on the drafts of one case.
 *
 * @param texts what was read of their files, by file id
 */
record DraftSearch(
    RequestContext request,
    RequestContext.OpenedCase opened,
    PublicationView view,
    Map<String, CheckedFile> texts) {
  /** Whether a release has a draft that the person prepares or confirms. */
  static boolean isFor(PersonId person, ReleaseView release) {
    return release.status().draft().isPresent()
        && release.problems().isEmpty()
        && (release.canManage()
            || release
                .status()
                .submitted()
                .filter(sent -> sent.checker().equals(person))
                .isPresent());
  }

  ReleaseView searched(ReleaseView release) {
    return isFor(request.person(), release)
        ? release.withSearch(
            search(release, request.person()).withCopy(release.copy().map(this::compared)))
        : release;
  }

  private CopyCheck compared(FileView copy) {
    return Optional.ofNullable(texts.get(copy.id()))
        .flatMap(CheckedFile::asCopy)
        .orElseGet(() -> CopyCheck.notCompared("The PDF has only just been added."));
  }

  /** Rolls back if the draft has a match that its sender did not see and give a reason for. */
  void requireCovered(ReleaseView release) {
    ReleaseStatus status = release.status();
    search(release, status.submission().orElseThrow().metadata().by().person())
        .requireCoveredBy(status.submitted().orElseThrow().matches());
  }

  /** Rolls back if the draft's page or one of its files quotes a restricted answer. */
  void requireNothingRestricted(ReleaseView release) {
    SearchScope scope =
        SearchScope.of(
            Map.of(
                opened.row(),
                request.data().cases().identifiersIn(opened.row(), opened.journal().entries())),
            SearchScope.Others.NONE);
    DisclosureCheck check = new DisclosureCheck(request);
    for (ReleaseSearch.Source source :
        release.status().draft().map(draft -> sources(release, draft)).orElse(List.of())) {
      String text = source.blocks().stream().map(TextBlock::text).collect(Collectors.joining("\n"));
      if (check.search(text, scope).restricted()) {
        throw RollbackException.refused(
            new RestrictedTextRefusal(request)
                .of(Reason.Kind.INTEGRITY, "draft", "“" + source.name() + "”", text, scope));
      }
    }
  }

  private List<ReleaseSearch.Source> sources(ReleaseView release, ReleaseDraft draft) {
    List<JournalEntry> journal = opened.journal().entries();
    List<ReleaseSearch.Source> sources = new ArrayList<>();
    sources.add(
        new ReleaseSearch.Source(
            ReleaseSearch.PAGE,
            List.of(
                TextBlock.of(TextLocation.TITLE, draft.title()),
                    TextBlock.of(TextLocation.SUMMARY, draft.summary()),
                TextBlock.of(TextLocation.RELEASE_DETAILS, draft.reviewer()),
                    TextBlock.of(TextLocation.RELEASE_DETAILS, draft.editionNote())),
            CaseIdentifiers.anyErased(journal, request.data().cases().answerMeanings())
                ? List.of(
                    "details that were erased from the case cannot be looked for, here or in any file")
                : List.of(),
            List.of()));
    release
        .draftFiles()
        .forEach(
            offered ->
                sources.add(
                    ReleaseSearch.Source.ofFile(
                        offered.file().name(), offered.file().id(), texts)));
    return sources;
  }

  private ReleaseSearch search(ReleaseView release, PersonId person) {
    ReleaseDraft draft = release.status().draft().orElseThrow();
    List<JournalEntry> journal = opened.journal().entries();
    CaseLoader cases = request.data().cases();
    return ReleaseSearch.of(
        new DisclosureCheck(request, person),
        sources(release, draft),
        cases.identifiersIn(opened.row(), journal).withNames(draft.otherNames()),
        cases
            .identifiersIn(opened.row(), view.caseView().history())
            .withNames(draft.otherNames())
            .listed());
  }
}
