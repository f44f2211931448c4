package org.candour.web.cases.referral;

import java.util.List;
import org.candour.web.common.OptionCard;

/**
 * View model of the choice of review type.
 *
 * @param into the case that gets another review; empty if the referral opens a new case
 * @param back the URL of that case
 */
public record ReviewTypeChoicePage(
    String into, String back, List<ReviewTypeOption> types, List<OptionCard> unsent) {
  ReviewTypeChoicePage(String into, String back, List<ReviewTypeOption> types) {
    this(into, back, types, List.of());
  }
}
