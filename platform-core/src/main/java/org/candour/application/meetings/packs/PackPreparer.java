package org.candour.application.meetings.packs;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.MeetingItemRow;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.rule.Reason;

/**
 * Brings the packs of a meeting or review up to date. The latest pack is a draft, which is rebuilt,
 * until it is sent. After that its page numbers must hold, so anything new becomes late papers.
 *
 * @param content everything that the user may read now
 */
record PackPreparer(
    RequestContext request, PackTarget target, PackContent content, List<PackRow> packs) {

  static PackPreparer of(RequestContext request, PackTarget target, PackContent content) {
    return new PackPreparer(
        request,
        target,
        content,
        request
            .repository(PackRepository.class)
            .of(request.partnership(), content.subject(), target.about()));
  }

  /** Returns the same with the packs as they are now stored. */
  PackPreparer reloaded() {
    return of(request, target, content);
  }

  /**
   * Returns the parts that are not yet in any of the given packs. Once a meeting has decided a
   * case, nothing in it is a late paper.
   */
  static List<PackedPart> newParts(PackContent content, List<PackRow> packs) {
    Set<String> known = packs.stream().flatMap(PackRow::keys).collect(Collectors.toSet());
    List<String> decided =
        content
            .meeting()
            .filter(meeting -> !known.isEmpty())
            .map(PackMeeting::decided)
            .orElse(List.of());
    return content.parts().stream()
        .filter(part -> part.isNewAfter(known) && !decided.contains(part.caseId()))
        .toList();
  }

  /** Returns the parts that the next pack to be sent will hold. */
  List<PackedPart> pending() {
    List<PackRow> fixed = packs.subList(0, packs.size() - (draft().isPresent() ? 1 : 0));
    return unfinished(fixed).isPresent() ? List.of() : newParts(content, fixed);
  }

  /** Returns the parts that no sent pack holds. That is not known until those have been built. */
  List<PackedPart> unsent() {
    List<PackRow> sent = packs.stream().filter(row -> row.sent().isPresent()).toList();
    return unfinished(sent).isPresent() ? List.of() : newParts(content, sent);
  }

  /** Returns the number that the pack with the pending parts has or will have. */
  int nextNumber() {
    return draft().map(PackRow::number).orElse(packs.size() + 1);
  }

  /** Whether the packs already hold the current version of everything. */
  boolean isUpToDate() {
    return unfinished(packs).isEmpty()
        && (pending().isEmpty() || draft().filter(this::isCurrent).isPresent());
  }

  /** Returns why the pending parts cannot be made into a pack, if they cannot. */
  Optional<Reason> obstacle() {
    return PackLimits.excess(pending())
        .map(
            excess ->
                Reason.integrity("pack", "The pack is too large to create. " + excess)
                    .withRemedy(
                        target instanceof PackTarget.OfMeeting
                            ? "Move a case to another meeting, or ask the agencies to send shorter returns."
                            : "Read the returns in the case, or ask the agencies to send shorter ones."));
  }

  /** Starts or restarts the build in the background, unless the packs are up to date. */
  void update() {
    if (isUpToDate()) {
      return;
    }
    PackRepository repository = request.repository(PackRepository.class);
    Optional<PackRow> draft = draft();
    String id =
        draft.or(() -> unfinished(packs)).map(PackRow::id).orElseGet(() -> Ids.next(request.now()));
    PackRow row =
        new PackRow(
            id,
            content.subject(),
            target.about(),
            nextNumber(),
            request.person(),
            request.now(),
            Optional.empty(),
            Optional.empty());
    if (draft.isPresent()) {
      repository.restart(request.partnership(), row);
    } else if (unfinished(packs).isEmpty()) {
      repository.begin(request.partnership(), row);
    }
    repository.requestCopy(
        request.partnership(), PackCopyRow.asked(id, "", request.person(), request.now()));
  }

  private static Optional<PackRow> unfinished(List<PackRow> rows) {
    return rows.stream().filter(row -> row.layout().isEmpty()).findFirst();
  }

  private Optional<PackRow> draft() {
    return packs.stream()
        .reduce((earlier, later) -> later)
        .filter(row -> row.sent().isEmpty() && !wasDecidedOn(row) && readsEveryCaseIn(row));
  }

  /** A pack that members had before them for a decision is kept, however it reached them. */
  private boolean wasDecidedOn(PackRow row) {
    return row.layout().isPresent()
        && content.atMeeting().stream()
            .flatMap(meeting -> meeting.history().stream())
            .anyMatch(
                entry ->
                    entry.event() instanceof AgendaEvent.ItemConcluded
                        && !entry.metadata().recorded().isBefore(row.made()));
  }

  /** A user with a conflict of interest would otherwise rebuild the pack without that case. */
  private boolean readsEveryCaseIn(PackRow row) {
    Set<String> cases =
        content.parts().stream().map(PackedPart::caseId).collect(Collectors.toSet());
    return casesIn(row).allMatch(id -> cases.contains(id) || wasTakenOff(id));
  }

  private static Stream<String> casesIn(PackRow row) {
    return row.keys().flatMap(key -> PackedPart.caseOf(key).stream()).distinct();
  }

  /** Whether the meeting had items for a case, and each has left its agenda or been taken off. */
  private boolean wasTakenOff(String caseId) {
    if (!(target instanceof PackTarget.OfMeeting meeting)) {
      return false;
    }
    List<MeetingItemRow> items =
        request
            .tx()
            .meetings()
            .items(request.partnership(), meeting.body(), meeting.meeting())
            .stream()
            .filter(item -> item.caseId().equals(caseId))
            .toList();
    return !items.isEmpty() && items.stream().allMatch(MeetingItemRow::isOffAgenda);
  }

  /**
   * Whether sending would deliver nothing, or only a draft about cases that have been taken off.
   */
  boolean hasNothingToSend() {
    return pending().isEmpty()
        && (packs.isEmpty()
            || draft().filter(row -> casesIn(row).anyMatch(this::wasTakenOff)).isPresent());
  }

  private boolean isCurrent(PackRow draft) {
    PackLayout layout = PackLayout.read(draft.layout().orElseThrow());
    return layout.isCurrent()
        && layout.meanings() == content.meanings()
        && draft
            .keys()
            .toList()
            .equals(
                PackParts.arranged(content, pending(), part -> false).keys().stream()
                    .filter(key -> !PackedPart.isDerived(key))
                    .toList())
        && PackContent.of(request, target, draft)
            .filter(
                then ->
                    PackParts.of(then, layout)
                        .audienceKey(layout)
                        .equals(PackParts.of(content, layout).audienceKey(layout)))
            .isPresent();
  }
}
