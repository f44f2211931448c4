package org.candour.web.cases.family;

import java.util.List;
import java.util.UUID;
import org.candour.application.cases.CaseView;
import org.candour.engine.family.FamilyMember;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;

/**
 * View model of the page that confirms removing a relative.
 *
 * @param related the people whose relationship is to this person
 */
public record RemoveRelativePage(
    FamilyMemberView relative, List<String> related, String key, ErrorSummary errors) {
  static RemoveRelativePage of(CaseView view, FamilyMember relative, List<FieldError> errors) {
    return new RemoveRelativePage(
        FamilyMemberView.of(view, relative),
        view.family().relatives().stream()
            .filter(
                other -> other.links().stream().anyMatch(link -> link.to().equals(relative.id())))
            .map(FamilyMember::displayName)
            .toList(),
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }
}
