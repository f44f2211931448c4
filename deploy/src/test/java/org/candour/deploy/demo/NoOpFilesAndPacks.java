package org.candour.deploy.demo;

import java.util.List;
import org.candour.application.command.TenantUser;
import org.candour.application.files.AttachmentTarget;
import org.candour.application.packs.PackTarget;

/** Creates the demo cases without files or packs, for a store that is benchmarked or copied. */
public final class NoOpFilesAndPacks implements DemoDocuments {
  @Override
  public void attach(
      TenantUser user, AttachmentTarget target, String name, List<List<String>> rows) {}

  @Override
  public void pack(TenantUser user, PackTarget target) {}
}
