package org.candour.api.files;

import java.util.List;
import org.candour.api.json.JsonBody;

/** The files attached to a case or meeting. */
public record FilesBody(List<FileBody> files) implements JsonBody {}
