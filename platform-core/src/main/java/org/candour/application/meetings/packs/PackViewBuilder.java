package org.candour.application.meetings.packs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.notes.NoteRepository;
import org.candour.application.common.store.notes.OwnNoteRow;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.business.BusinessViewBuilder;
import org.candour.application.meetings.packs.PackView.Part;
import org.candour.application.meetings.packs.PackView.Progress;
import org.candour.document.write.pdf.Booklet.Place;
import org.candour.domain.tenancy.PersonNames;

/** Builds a user's view of one pack. */
record PackViewBuilder(
    RequestContext request, PackTarget of, PackContent all, PackRow row, int last) {

  private Optional<PackLayout> layout() {
    return row.layout().map(PackLayout::read);
  }

  /**
   * Returns the key shared by users who may read the same content. Empty while the pack is being
   * generated.
   */
  String audienceKey() {
    return layout().map(layout -> PackParts.of(all, layout).audienceKey(layout)).orElse("");
  }

  /** Returns the parts that the user may read. */
  List<PackedPart> readableParts() {
    return layout()
        .map(layout -> List.copyOf(PackParts.of(all, layout).visible().values()))
        .orElse(List.of());
  }

  private Optional<PackCopyRow> copy() {
    String readers = audienceKey();
    return copies().stream().filter(copy -> copy.readers().equals(readers)).findFirst();
  }

  private List<PackCopyRow> copies() {
    return request.repository(PackRepository.class).copies(request.partnership(), row.id());
  }

  /** Whether an earlier release laid out the pack, and it has had a PDF since the last erasure. */
  boolean hadOlderPdf() {
    return layout().filter(layout -> !layout.isCurrent() || layout.repaged()).isPresent()
        && copies().stream().anyMatch(copy -> copy.state() != PackCopyRow.State.FAILED);
  }

  /** Whether a PDF of the pack is being generated, for any reader. */
  boolean isGenerating() {
    return copies().stream().anyMatch(copy -> copy.state() == PackCopyRow.State.WAITS);
  }

  /** Returns the file id of the user's PDF, or empty until it has been generated. */
  Optional<String> file() {
    return copy().flatMap(PackCopyRow::file);
  }

  /** Returns the view and logs the access in each case shown. */
  PackView viewAndLog() {
    PackView view = view();
    if (view.parts().isEmpty()) {
      return view;
    }
    Set<String> cases = new HashSet<>();
    Set<String> shown = new HashSet<>();
    view.parts().stream().filter(Part::shown).forEach(part -> shown.add(part.key()));
    all.parts().stream()
        .filter(part -> shown.contains(part.key()) && !part.caseId().isEmpty())
        .forEach(part -> cases.add(part.caseId()));
    cases.forEach(id -> request.logPaper(name(), id));
    if (of instanceof PackTarget.OfMeeting meeting
        && all.passedOn().stream().map(PackedPart::key).anyMatch(shown::contains)) {
      new BusinessViewBuilder(request).logHandovers(meeting.body(), meeting.meeting(), row.made());
    }
    return view;
  }

  /** Returns the name of the pack's creator. */
  static String creatorName(RequestContext request, PackRow pack) {
    return PersonNames.nameOf(request.data().namesAt(pack.made()), pack.person(), "a former user");
  }

  private String name() {
    return PackCover.name(row.number());
  }

  PackView view() {
    Optional<PackLayout> laid = layout();
    Optional<PackParts> papers = laid.map(this::papers);
    List<Place> places = papers.map(found -> places(found, laid.orElseThrow())).orElse(List.of());
    PackCover cover =
        papers
            .map(
                found ->
                    PackCover.of(
                        found,
                        places,
                        row,
                        creatorName(request, row),
                        laid.orElseThrow().repaged()))
            .orElseGet(() -> PackCover.of(all, row));
    return new PackView(
        request.caller(),
        of,
        all.inCase(),
        all.atMeeting(),
        row.number(),
        last,
        row.made(),
        cover,
        laid.map(PackLayout::pages).orElse(0),
        papers.map(found -> parts(found, places)).orElse(List.of()),
        copy()
            .map(
                copy ->
                    new Progress(
                        copy.state(), copy.done(), copy.parts(), copy.percent(), copy.failure())),
        laid.isPresent() ? changes() : PackView.Changes.NONE);
  }

  private PackView.Changes changes() {
    return new PackView.Changes(
        new ItemsTakenOff(request, all, row).sentences(),
        all.replaces(),
        new PaperVersions(request, of, row).replacedBy(all));
  }

  /** Until an older pack has its new pages, it is shown with its summaries and its old pages. */
  private PackParts papers(PackLayout layout) {
    return layout.isCurrent() ? PackParts.of(all, layout) : PackParts.inOldOrder(all, layout);
  }

  private static List<Place> places(PackParts papers, PackLayout layout) {
    if (layout.isCurrent()) {
      return layout.places();
    }
    Map<String, Place> old = new HashMap<>();
    layout.slots().forEach(slot -> old.putIfAbsent(slot.key(), slot.place()));
    return papers.keys().stream()
        .map(key -> old.getOrDefault(key, new Place(0, 0, List.of(), Optional.empty())))
        .map(
            place ->
                new Place(
                    place.first(),
                    place.pages(),
                    List.of(),
                    place.unfit(),
                    place.remarks(),
                    place.notes()))
        .toList();
  }

  private List<Part> parts(PackParts papers, List<Place> places) {
    Map<String, Map<String, String>> notes = new HashMap<>();
    List<Part> parts = new ArrayList<>();
    for (int i = 0; i < places.size(); i++) {
      Place place = places.get(i);
      parts.add(
          papers
              .at(i)
              .map(
                  part ->
                      part.with(
                          part.kind() == PackedPart.Kind.AGENDA
                              ? List.of(new PackAgenda(papers, places).table())
                              : papers.passages(part, places)))
              .map(part -> shown(place, part, papers, notes))
              .orElseGet(() -> withheldPart(place)));
    }
    return parts;
  }

  private Part shown(
      Place place, PackedPart part, PackParts papers, Map<String, Map<String, String>> notes) {
    return new Part(
        part.key(),
        part.file().isEmpty() && place.pages() == 0
            ? new Place(0, 0, List.of(), Optional.empty())
            : place,
        true,
        part.key().contains("/paper/") && !part.isQuotable(),
        reference(part),
        part.group(),
        part.title(),
        part.from(),
        part.passages(),
        papers.onScreen(part),
        part.fromOnScreen(),
        papers.enclosures(part),
        part.file(),
        part.caseId().isEmpty()
            ? ""
            : notes.computeIfAbsent(part.caseId(), this::notes).getOrDefault(noteKey(part), ""));
  }

  /** Returns a blank part. Even the key is omitted, because it identifies a case. */
  private static Part withheldPart(Place place) {
    return new Part(
        "",
        new Place(place.first(), place.pages(), place.marks(), place.unfit()),
        false,
        false,
        "",
        "",
        "",
        "",
        List.of(),
        List.of(),
        "",
        List.of(),
        Optional.empty(),
        "");
  }

  private String reference(PackedPart part) {
    return all.inCase()
        .map(CaseView::reference)
        .or(
            () ->
                all.atMeeting()
                    .map(MeetingView::cases)
                    .flatMap(cases -> Optional.ofNullable(cases.get(part.caseId())))
                    .map(MeetingView.CaseLabel::reference))
        .orElse("");
  }

  private Map<String, String> notes(String caseId) {
    Map<String, String> notes = new HashMap<>();
    for (OwnNoteRow note :
        request
            .repository(NoteRepository.class)
            .of(request.partnership(), caseId, request.person())) {
      notes.put(note.about(), note.content().utf8());
    }
    return notes;
  }

  /** Returns the key of a note on the part, which is stable across corrections and later packs. */
  static String noteKey(PackedPart part) {
    String localKey = part.key().substring(part.caseId().length() + 1);
    return localKey.startsWith("paper/")
        ? localKey.substring(0, localKey.lastIndexOf('/'))
        : localKey.replaceFirst("^(\\d+)\\..+$", "$1");
  }
}
