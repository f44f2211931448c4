package org.candour.deploy.demonstration;

import java.util.List;
import org.candour.casework.command.TenantUser;
import org.candour.casework.files.AttachmentTarget;
import org.candour.casework.packs.PackTarget;

/** Creates the demo cases without files or packs, for a store that is benchmarked or copied. */
public final class NoOpFilesAndPacks implements DemoDocuments {
  @Override
  public void attach(
      TenantUser who, AttachmentTarget where, String name, List<List<String>> rows) {}

  @Override
  public void pack(TenantUser who, PackTarget of) {}
}
