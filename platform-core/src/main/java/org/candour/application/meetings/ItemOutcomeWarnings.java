package org.candour.application.meetings;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.Sitting;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.Assessment.Attention;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.engine.validation.KnownEntry;

/**
 * Explains why an item's outcome cannot be treated as decided: its record is unconfirmed, withdrawn
 * or disputed, or the case was closed. The reasons come from the case and are shown with the item.
 */
record ItemOutcomeWarnings(RequestContext request, MeetingStatus meeting) {

  /** Returns the warnings by item, omitting cases that the caller cannot access. */
  Map<String, List<String>> all() {
    Map<String, List<String>> byItem = new HashMap<>();
    for (ItemStanding item : meeting.items()) {
      if (request.reads(item.caseId(), item.review())
          && !item.concluded().equals(Optional.of(MeetingStatus.NOT_SHOWN))) {
        LoadedCase file = request.load(item.caseId());
        if (AccessEngine.outstandingDeclarations(
                file.caseFile(), file.assessment(), request.person())
            .isEmpty()) {
          byItem.put(item.item(), warnings(item, file));
        }
      }
    }
    return byItem;
  }

  private List<String> warnings(ItemStanding item, LoadedCase file) {
    if (file.assessment()
        .closure()
        .filter(closure -> closure.isMistake() || item.concluded().isEmpty())
        .isPresent()) {
      return List.of(
          "This case was closed because it was "
              + file.assessment().closure().get().cause()
              + ", so there is nothing to decide.");
    }
    return lastOutcome(item, file).map(known -> warnings(known, file)).orElse(List.of());
  }

  /** Returns the breaches of rules that leave an item's last outcome without effect. */
  List<Reason> breaches(String itemId) {
    ItemStanding item = meeting.item(itemId).orElseThrow();
    return lastOutcome(item, request.load(item.caseId())).stream()
        .flatMap(known -> known.entry().verdict().marks().stream())
        .filter(flag -> flag.kind() == EntryFlag.Kind.BREACH)
        .map(this::asReason)
        .toList();
  }

  private Reason asReason(EntryFlag flag) {
    Optional<Rule> rule = flag.rule().map(request.framework().rulebook().rules()::get);
    return new Reason(Reason.Kind.RULE, flag.says(), Optional.empty(), rule, Optional.empty());
  }

  private Optional<KnownEntry> lastOutcome(ItemStanding item, LoadedCase file) {
    return file.caseFile().journal().known().stream()
        .filter(
            known ->
                known.event().basedOnSitting().filter(sitting -> isOf(item, sitting)).isPresent())
        .reduce((first, second) -> second);
  }

  private boolean isOf(ItemStanding item, Sitting sitting) {
    return sitting.meeting().equals(meeting.meeting()) && sitting.item().equals(item.item());
  }

  private static List<String> warnings(KnownEntry last, LoadedCase file) {
    if (last.withdrawn()) {
      return List.of(
          "The outcome recorded for this item has been withdrawn.",
          "To record it again, open the case and put it on the agenda of this or another meeting.");
    }
    return file.assessment().findings().stream()
        .filter(finding -> finding.sequence() == last.sequence())
        .map(Attention::reason)
        .map(reason -> reason.message())
        .distinct()
        .toList();
  }
}
