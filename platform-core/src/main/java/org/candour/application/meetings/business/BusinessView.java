package org.candour.application.meetings.business;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.VisibleItems;
import org.candour.domain.framework.BusinessRules;
import org.candour.domain.framework.Constitution;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.quorum.vote.CountedVote;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.AgendaOrder;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.meetings.BusinessItem;
import org.candour.engine.meetings.BusinessSitting;
import org.candour.engine.meetings.MeetingStatus;

/**
 * The ordinary business of a meeting, as shown to a member, the business unit or the scrutineer.
 *
 * @param meeting the meeting, without its case items
 * @param rules the body's general rules on the day
 * @param hidden the number of items that are not among the {@link VisibleItems}
 * @param published when the public part was last published; empty if it is not on the public page
 * @param canRecord whether the viewer may record outcomes and motions
 * @param canContribute whether the viewer may add items and papers
 * @param tag the version tag of the body's journal
 */
public record BusinessView(
    Caller caller,
    MeetingStatus meeting,
    Constitution rules,
    List<Item> items,
    AgendaOrder order,
    int hidden,
    List<BusinessAgenda.Question> questions,
    Optional<String> stream,
    Optional<Instant> published,
    boolean canRecord,
    boolean canContribute,
    Map<String, String> names,
    Instant now,
    String tag) {

  /**
   * An item with what is needed to take it.
   *
   * @param origin how it came to be on the agenda, as a sentence
   * @param status its outcome or the result of its last motion; empty until it is taken
   * @param outcome the outcome that is in effect
   * @param content what a case or matter passed on with it
   */
  public record Item(
      BusinessItem item,
      Optional<CaseLink> about,
      String origin,
      String status,
      BusinessSitting sitting,
      List<Motion> motions,
      Optional<RecordedOutcome> outcome,
      List<Action> actions,
      List<ItemContent> content) {

    /** Returns the title, with the reference of its case. */
    public String title() {
      return item.details().title() + about.map(link -> ": " + link.reference()).orElse("");
    }
  }

  /** The case or matter that an item is about, and whether the viewer has access to it. */
  public record CaseLink(String reference, boolean opens) {}

  /** An outcome, described with any note. {@code sequence} is the sequence number of its entry. */
  public record RecordedOutcome(long sequence, ItemOutcome outcome, String text, String note) {}

  /**
   * A motion as it was recorded.
   *
   * @param count how the result follows from the votes
   * @param effective whether it is in effect: it broke no rule and has not been withdrawn
   * @param caveats why it is not in effect or cannot be relied on
   */
  public record Motion(
      long sequence,
      String wording,
      boolean carried,
      String count,
      List<CountedVote> votes,
      boolean effective,
      List<String> caveats) {

    public String result() {
      if (!effective) {
        return "Has no effect";
      }
      return carried ? "Carried" : "Lost";
    }
  }

  /** An action from an item. {@code reference} is that of the matter that holds it. */
  public record Action(
      String reference,
      String action,
      String description,
      String owner,
      LocalDate by,
      String state) {}

  public Optional<Item> item(String id) {
    return items.stream().filter(item -> item.item().id().equals(id)).findFirst();
  }

  /** Returns the items that have not been removed. */
  public List<Item> agenda() {
    return items.stream().filter(item -> !item.item().hasOutcome(ItemOutcome.REMOVED)).toList();
  }

  public boolean meetsInPublic() {
    return rules.agenda().meetsInPublic().isPresent();
  }

  public boolean hasBegun() {
    return !now.isBefore(meeting.startsAt().start());
  }

  public boolean isOver() {
    return !now.isBefore(LondonTime.endOf(meeting.startsAt().day()));
  }

  /** Returns whether the viewer is in the business unit of an open partnership. */
  public boolean canAdminister() {
    return caller.inBusinessUnit() && canContribute;
  }

  public boolean canChange(Item item) {
    return canAdminister() || (canContribute && item.item().wasRaisedBy(caller.user().person()));
  }

  /** Whether the viewer may take the meeting off the public page, even in a closed partnership. */
  public boolean canUnpublish() {
    return published.isPresent() && caller.inBusinessUnit();
  }

  /** Whether the meeting has started and attendance has been recorded. */
  public boolean isUnderWay() {
    return hasBegun() && meeting.attended();
  }

  /** Returns the outcomes that the viewer may record for an item now. */
  public List<ItemOutcome> availableOutcomes(Item item) {
    if (item.outcome().isPresent()) {
      return List.of();
    }
    List<ItemOutcome> outcomes = new ArrayList<>();
    if (canRecord && isUnderWay()) {
      outcomes.add(ItemOutcome.NOTED);
      outcomes.add(ItemOutcome.AGREED);
    }
    if (canRecord) {
      outcomes.add(ItemOutcome.DEFERRED);
    }
    if (canChange(item) && !item.item().isTaken()) {
      outcomes.add(ItemOutcome.REMOVED);
    }
    if (canRecord && isUnderWay() && caller.framework().bodies().size() > 1) {
      outcomes.add(ItemOutcome.REFERRED);
    }
    return outcomes;
  }

  /** Returns the people whose interest in an item the viewer may record. */
  public List<PersonId> peopleToDeclareFor(Item item) {
    Set<PersonId> people = new LinkedHashSet<>();
    if (canContribute && !canAdminister()) {
      people.add(caller.user().person());
    }
    if (canRecord) {
      item.sitting().sitting().present().forEach(attendee -> people.add(attendee.person()));
    }
    people.removeAll(item.item().interests());
    return List.copyOf(people);
  }

  public String name(PersonId person) {
    return PersonNames.nameOf(names, person);
  }

  /** Says in which part of the meeting an item is taken; empty if the body has no public part. */
  public String publicity(Item item) {
    BusinessItem.Details details = item.item().details();
    if (!meetsInPublic()) {
      return "";
    } else if (details.inPublic()) {
      return "Public";
    } else if (!details.exemption().isEmpty()) {
      return "Exempt: " + details.exemption();
    }
    return item.about().isPresent()
        ? "Exempt: it is about a case"
        : "Not yet marked as public or exempt, so it is not published";
  }

  /** Returns the name of an item's kind of business; empty for ordinary business. */
  public String kind(Item item) {
    return item.item()
        .details()
        .business()
        .map(rules.business()::get)
        .map(BusinessRules::name)
        .orElse("");
  }
}
