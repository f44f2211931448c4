package org.candour.web.cases.family;

import java.util.List;
import java.util.stream.IntStream;
import org.candour.application.cases.CaseView;
import org.candour.engine.family.FamilyMember;

/**
 * View model of the Family card on a case's overview.
 *
 * @param more the number of relatives who do not fit on the card
 * @param addUrl the URL for adding a person; empty if the user cannot
 */
public record FamilyCard(List<FamilyMemberView> relatives, int more, String url, String addUrl) {
  private static final int SHOWN = 5;

  /** Lists the household first. A suspect, or anyone who must not be contacted, is always shown. */
  public static FamilyCard of(CaseView view) {
    List<FamilyMember> all = view.family().householdFirst();
    List<FamilyMemberView> shown =
        IntStream.range(0, all.size())
            .filter(
                index ->
                    index < SHOWN
                        || all.get(index).doNotContact()
                        || FamilyMemberView.isSuspect(view, all.get(index)))
            .mapToObj(index -> FamilyMemberView.of(view, all.get(index)))
            .toList();
    return new FamilyCard(
        shown, all.size() - shown.size(), FamilyPage.url(view), FamilyPage.addUrl(view));
  }
}
