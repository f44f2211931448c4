package org.candour.web.cases;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.domain.rule.Sentence;
import org.candour.web.common.ReasonView;

/**
 * View model of a case's tasks and dates, by review.
 *
 * @param caseDuties the panel for the case's own duties, which belong to no review; empty if there
 *     are none
 * @param findings what needs another look after a correction or a breach
 * @param recorded the meeting records that the user can confirm or dispute
 * @param unseen the reasons why some entries are withheld from the user for now
 */
public record StepsPage(
    CaseHeader head,
    List<ReasonView> findings,
    List<Recorded> recorded,
    List<ReviewPanel> reviews,
    List<ReviewPanel> caseDuties,
    List<ReasonView> unseen) {
  /** A meeting record and the URL for confirming or disputing it. */
  public record Recorded(String title, String href) {}

  /** Describes the dated deadlines whose responsible role is vacant, in one sentence per role. */
  public List<String> unassignedTasks() {
    Map<String, List<String>> tasksByRole = new LinkedHashMap<>();
    Stream.concat(caseDuties.stream(), reviews.stream())
        .flatMap(review -> review.steps().all())
        .flatMap(step -> step.deadlines().stream())
        .filter(due -> !due.unassignedReason().isEmpty() && !due.day().isEmpty())
        .forEach(
            due ->
                tasksByRole
                    .computeIfAbsent(due.responsibleParty(), role -> new ArrayList<>())
                    .add("“" + due.name() + "”"));
    return tasksByRole.entrySet().stream()
        .map(
            entry ->
                Sentence.and(entry.getValue().stream().distinct().toList())
                    + ": "
                    + entry.getKey()
                    + ".")
        .toList();
  }
}
