package org.candour.application.common.store.admin;

import java.util.regex.Pattern;
import org.candour.domain.tenancy.PartnershipId;

/**
 * The naming convention for sandbox ids, which lets a sandbox be recognised without a database
 * query.
 */
public final class SandboxId {
  private static final String SUFFIX = "-sandbox";
  private static final Pattern SANDBOX = Pattern.compile(".+" + SUFFIX + "(-[0-9]+)?");
  private static final int MAX_LENGTH = 40;

  private SandboxId() {}

  /** Returns whether this is a sandbox id. No other partnership has an id of this form. */
  public static boolean isSandbox(PartnershipId partnership) {
    return SANDBOX.matcher(partnership.value()).matches();
  }

  /**
   * Alters a proposed id so that it cannot be mistaken for a sandbox id, even with a number
   * appended.
   */
  public static String avoidSandboxSuffix(String proposedId) {
    return proposedId.replaceFirst(SUFFIX + "$", SUFFIX.substring(1));
  }

  /** Returns the id of a partnership's sandbox with this number. */
  public static PartnershipId of(PartnershipId owner, int number) {
    String end = SUFFIX + (number == 1 ? "" : "-" + number);
    String prefix = owner.value();
    return new PartnershipId(
        prefix.substring(0, Math.min(prefix.length(), MAX_LENGTH - end.length())) + end);
  }
}
