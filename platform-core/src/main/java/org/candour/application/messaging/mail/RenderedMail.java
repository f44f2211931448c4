package org.candour.application.messaging.mail;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.rule.Plural;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.meetings.MeetingDetails;

/**
 * A rendered email. It contains references, names from the policy, dates and the names of its
 * recipient and sender, but no text entered in a case.
 *
 * @param id the message id, which is the same on every retry
 * @param from the name of the partnership
 * @param items the matters that it reports, each once
 * @param policyText the paragraphs that the policy adds to emails of these kinds
 * @param invitation the calendar event to attach
 * @param joinPath for a new user, the path of the invitation link, which replaces the usual link
 */
public record RenderedMail(
    PartnershipId partnership,
    String id,
    PersonId person,
    String name,
    String address,
    String from,
    MailSender sender,
    List<MailItem> items,
    List<String> policyText,
    Optional<Invitation> invitation,
    Optional<String> joinPath) {
  public RenderedMail {
    items = List.copyOf(items);
    policyText = List.copyOf(policyText);
  }

  public String subject() {
    if (items.size() == 1) {
      return items.get(0).subject();
    }
    long tasks = items.stream().filter(item -> item.kind().isTask()).count();
    long updates = items.size() - tasks;
    if (tasks == 0) {
      return "You have " + Plural.count(updates, "update");
    }
    return "Action needed"
        + items.stream()
            .flatMap(item -> item.due().stream())
            .min(Comparator.naturalOrder())
            .map(first -> " by " + MailDates.brief(first))
            .orElse("")
        + ": you have "
        + Plural.count(tasks, "task")
        + (updates == 0 ? "" : " and " + Plural.count(updates, "update"));
  }

  /** Returns the paragraphs before the link. */
  public List<String> opening() {
    return items.size() == 1 ? items.get(0).opening() : List.of("These need your attention:");
  }

  /** Returns a line for each matter, or none if there is only one. */
  public List<String> bullets() {
    return items.size() == 1 ? List.of() : items.stream().map(MailItem::summary).toList();
  }

  /** Returns the only link: the page of a single matter, or else the recipient's home page. */
  public MailItem.Link link() {
    if (items.size() == 1) {
      return items.get(0).link();
    }
    return joinPath.isPresent()
        ? MailItem.Link.to("Set up your account and see the requests")
        : MailItem.Link.home();
  }

  /** Returns the paragraphs after the link. */
  public List<String> closing() {
    return Stream.concat(
            items.size() == 1 ? items.get(0).closing().stream() : Stream.<String>empty(),
            policyText.stream())
        .toList();
  }

  /** Returns the lines that end the email: name, role, partnership and telephone number. */
  public List<String> signature() {
    return Stream.of(sender.name(), sender.role(), from, sender.contact())
        .filter(line -> !line.isEmpty())
        .toList();
  }

  /**
   * A meeting as a calendar event.
   *
   * @param uid the identifier, which is stable across changes
   * @param number the revision number, incremented on each change
   * @param title the name of the body that meets
   * @param movedFrom the start that the recipient was last given, if it has changed
   */
  public record Invitation(
      String uid,
      String body,
      int number,
      Kind kind,
      EventTime startsAt,
      MeetingMode mode,
      String title,
      MeetingDetails details,
      Optional<EventTime> movedFrom,
      Reply reply) {
    /** Whether the recipient has a reply to give. */
    public enum Reply {
      NEEDED,
      GIVEN,
      /** The recipient is a deputy, for whom the member replies. */
      BY_MEMBER
    }

    /** What the message tells its recipient. */
    public enum Kind {
      INVITED,
      /** The recipient was invited, and the time or place has since changed. */
      UPDATED,
      CANCELLED,
      /** The meeting goes ahead, but the recipient is no longer expected. */
      REMOVED
    }

    /** Whether the message takes the meeting out of the recipient's calendar. */
    public boolean cancelled() {
      return kind == Kind.CANCELLED || kind == Kind.REMOVED;
    }
  }
}
