package org.candour.web.cases.family;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.engine.family.FamilyMember;

/**
 * View model of the page that confirms removing a relative.
 *
 * @param related the people whose relationship is to this person
 */
public record RemoveRelativePage(FamilyMemberView relative, List<String> related) {
  static RemoveRelativePage of(CaseView view, FamilyMember relative) {
    return new RemoveRelativePage(
        FamilyMemberView.of(view, relative),
        view.family().members().stream()
            .filter(
                other -> other.links().stream().anyMatch(link -> link.to().equals(relative.id())))
            .map(FamilyMember::displayName)
            .toList());
  }
}
