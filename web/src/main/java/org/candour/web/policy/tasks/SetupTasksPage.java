package org.candour.web.policy.tasks;

import java.util.List;
import org.candour.web.common.Link;
import org.candour.web.form.ErrorSummary;

/**
 * View model of the business unit's setup checklist.
 *
 * @param here the URL of this page
 * @param policy the URL of the policy page
 * @param first the first things to do
 */
public record SetupTasksPage(
    String here, String policy, List<Link> first, OpenQuestions open, ErrorSummary errors) {
  public SetupTasksPage {
    first = List.copyOf(first);
  }
}
