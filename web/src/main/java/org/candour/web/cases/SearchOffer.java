package org.candour.web.cases;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.candour.application.cases.CaseView;
import org.candour.domain.rule.Sentence;
import org.candour.engine.access.AgencySearches;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.text.NameComparator;
import org.candour.engine.validation.Journal;

/**
 * View model of the offer to ask agencies about relatives who were added after their returns.
 *
 * @param agencies the ids of those that cannot see everyone
 */
public record SearchOffer(List<String> agencies, String text, String href) {

  /** Returns one offer for the business unit, or none if every agency has been given everyone. */
  public static List<SearchOffer> in(CaseView view) {
    if (!view.caller().canChangeCases() || AgencyQuestion.hasEnded(view.assessment())) {
      return List.of();
    }
    AgencySearches searches = new AgencySearches(Journal.of(view.history()), view.assessment());
    Map<String, List<FamilyMember>> unseen = new TreeMap<>();
    AgencyReturn.in(view.assessment()).stream()
        .filter(
            asked ->
                asked.takesQuestions()
                    && asked.status().isAnswered()
                    && !asked.review().isSetAside())
        .forEach(asked -> unseen.computeIfAbsent(asked.agency(), searches::notAskedAbout));
    unseen.values().removeIf(List::isEmpty);
    if (unseen.isEmpty()) {
      return List.of();
    }
    List<String> agencies =
        unseen.keySet().stream()
            .map(view.framework().register()::agencyName)
            .sorted(NameComparator.UK)
            .toList();
    List<String> people =
        unseen.values().stream()
            .flatMap(List::stream)
            .distinct()
            .map(FamilyMember::displayName)
            .toList();
    boolean same = unseen.values().stream().distinct().count() == 1;
    String text =
        Sentence.and(agencies)
            + " replied before "
            + (same ? "" : "one or more of ")
            + Sentence.and(people)
            + (people.size() == 1 ? " was" : " were")
            + " added, and cannot see them.";
    return List.of(
        new SearchOffer(List.copyOf(unseen.keySet()), text, ReturnUrls.searchAgain(view)));
  }
}
