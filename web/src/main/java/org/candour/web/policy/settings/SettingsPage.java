package org.candour.web.policy.settings;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.web.common.OptionCard;
import org.candour.web.common.Urls;

/** View model of the Settings page: the parts of the partnership's set-up that a user can open. */
public record SettingsPage(List<OptionCard> options) {
  static SettingsPage of(Caller caller) {
    String base = Urls.inPartnership(caller);
    List<OptionCard> options = new ArrayList<>();
    options.add(
        new OptionCard(
            "People", "Roles, group members, invitations and organisations.", base + "/people"));
    options.add(
        new OptionCard(
            "Policy", "Types of review, groups, forms and deadlines.", base + "/policy"));
    if (caller.canEditPolicy()) {
      options.add(
          new OptionCard(
              "Set-up", "Set-up tasks, local choices and assumptions.", base + "/policy/tasks"));
    }
    options.add(
        new OptionCard(
            "Non-working days", "The days that deadlines do not count.", base + "/calendar"));
    if (caller.canReadHistory()) {
      options.add(
          new OptionCard(
              "Imported history",
              "Past reviews, with their findings and action plans.",
              base + "/history"));
    }
    if (caller.canSeePublicReferrals()) {
      options.add(
          new OptionCard(
              "Public referrals",
              "The form for professionals without an account, and what they have sent.",
              base + "/referrals"));
    }
    if (caller.canErase()) {
      options.add(
          new OptionCard(
              "Retention and legal holds",
              "Records that are due for disposal, or must be kept.",
              base + "/retention"));
      options.add(
          new OptionCard(
              "Subject access",
              "Find what the partnership holds about a person.",
              base + "/subject-access"));
    }
    if (caller.canManageSettings()) {
      options.add(
          new OptionCard(
              "Privacy notice",
              "Your data controller, data protection officer and lawful basis.",
              base + "/privacy"));
      options.add(
          new OptionCard(
              "Integrations", "Notify other systems when a case changes.", base + "/callbacks"));
    }
    return new SettingsPage(options);
  }
}
