package org.candour.engine.cases;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.engine.involved.AccessManager;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.AccessAsked;
import org.candour.journal.Happening.AccessEnded;
import org.candour.journal.Happening.AccessGiven;
import org.candour.journal.Happening.AccessRefused;
import org.candour.journal.Happening.AnswerAgreed;
import org.candour.pathway.Owner;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;

/**
 * Validates a body's joint decision on an access request, which needs as many members to agree as
 * its rule requires.
 */
record AnswerTogether(
    AnswerAgreed answer, CaseContext context, CaseFile caseFile, Judgement judgement) {

  /** Validates one member's agreement. */
  void agrees(AccessManager keeper) {
    PersonId by = context.proposal().by().person();
    if (by.equals(answer.person())) {
      judgement.against(Reason.authority("Nobody answers their own request."));
    } else if (keeper.together().isEmpty()) {
      judgement.against(
          Reason.authority("Only members of a body that answers requests agree to an answer.")
              .toMend("If you answer requests yourself, answer this one."));
    } else if (context.reported()) {
      judgement.against(
          Reason.integrity("basis", "Every member agrees for their own part, here and now."));
    } else if (Optional.ofNullable(last().get(by)).filter(answer::isSame).isPresent()) {
      judgement.against(
          Reason.integrity("person", "You have agreed to this already.")
              .toMend("It counts once as many members have agreed as the rule asks."));
    }
  }

  /** Checks that enough members have agreed. */
  void hasSaid(Owner.OfBody body) {
    context
        .framework()
        .access()
        .rule()
        .ifPresent(
            rule ->
                new MembersAgreed(
                        context,
                        body,
                        Optional.empty(),
                        last().entrySet().stream()
                            .filter(one -> answer.isSame(one.getValue()))
                            .map(Map.Entry::getKey)
                            .collect(Collectors.toSet()),
                        rule)
                    .judge(judgement));
  }

  /** Returns each member's latest agreement since the request or the last decision on it. */
  private Map<PersonId, AnswerAgreed> last() {
    Map<PersonId, AnswerAgreed> last = new HashMap<>();
    List<KnownEntry> known =
        KnownEntry.upTo(context.assessment().knownAt(), caseFile.journal()).stream()
            .filter(KnownEntry::stands)
            .toList();
    for (KnownEntry entry : known) {
      if (entry.what() instanceof AnswerAgreed it && it.person().equals(answer.person())) {
        last.put(entry.entry().stamp().by().person(), it);
      } else if (isBefore(entry.what())) {
        last.clear();
      }
    }
    return last;
  }

  private boolean isBefore(Happening what) {
    PersonId person = answer.person();
    return (what instanceof AccessAsked asked && asked.person().equals(person))
        || (what instanceof AccessGiven given && given.person().equals(person))
        || (what instanceof AccessRefused refused && refused.person().equals(person))
        || (what instanceof AccessEnded ended && ended.person().equals(person));
  }
}
