package org.candour.application.people.admin;

import java.time.Instant;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredCalendar;
import org.candour.application.common.store.StoredFramework;
import org.candour.application.common.store.admin.ProvisioningRepository;
import org.candour.application.common.store.policy.DraftRepository;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/** Creates a new partnership's initial rows: the partnership, its framework and its calendar. */
public final class TenantProvisioner {
  private TenantProvisioner() {}

  /** Creates the partnership with this framework text and a calendar with no closures. */
  public static void open(
      Store.Tx tx, PartnershipId partnership, Framework framework, ByteString text, Instant now) {
    open(tx, partnership, framework, text, ByteString.utf8(""), now);
  }

  /** Creates the partnership with this framework text and these closures. */
  public static void open(
      Store.Tx tx,
      PartnershipId partnership,
      Framework framework,
      ByteString text,
      ByteString closures,
      Instant now) {
    tx.partnerships().open(partnership, framework.name(), now);
    tx.partnerships().publish(partnership, toStored(framework, text, now));
    tx.partnerships().saveCalendar(partnership, new StoredCalendar(1, now, closures));
  }

  /** Creates the partnership with a template's framework and examples. */
  public static void openFromTemplate(
      Store.Tx tx,
      PolicyTextService texts,
      String template,
      TemplateParameters parameters,
      Instant now) {
    PartnershipId partnership = parameters.partnership();
    ByteString text = texts.begun(template, parameters);
    Framework framework = texts.framework(text);
    open(tx, partnership, framework, text, now);
    tx.repository(DraftRepository.class)
        .saveExamples(
            partnership, framework.version(), texts.examplesFromTemplate(template, parameters));
    tx.repository(ProvisioningRepository.class).saveTemplate(partnership, template);
  }

  /** Converts a framework's text to its stored form. */
  public static StoredFramework toStored(Framework framework, ByteString text, Instant now) {
    return new StoredFramework(
        framework.version(), framework.inForceFrom(), text, text.sha256(), now);
  }
}
