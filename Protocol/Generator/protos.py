"""Reads the .proto files, with their comments and options. Needs grpcio-tools, for its protoc."""
import importlib
import pathlib
import sys
import tempfile

import grpc_tools.protoc
from google.protobuf import descriptor_pb2

ROOT = pathlib.Path(__file__).resolve().parents[2]


def compile_protos():
    """Returns the files with their comments, and the Python module that knows our options."""
    with tempfile.TemporaryDirectory() as out:
        common = pathlib.Path(grpc_tools.__file__).parent / "_proto"
        files = sorted(map(str, ROOT.glob("Protocol/**/*.proto")))
        flags = [f"-I{ROOT}/Protocol", f"-I{common}", f"--python_out={out}", f"-o{out}/set", "--include_source_info", "--include_imports"]
        if grpc_tools.protoc.main(["protoc", *flags, *files]):
            sys.exit(1)
        sys.path.insert(0, out)
        options = importlib.import_module("casecluster.v1.options_pb2")
        return descriptor_pb2.FileDescriptorSet.FromString(pathlib.Path(out, "set").read_bytes()).file, options


FILES, OPTIONS = compile_protos()


def option(described, name):
    return described.options.Extensions[getattr(OPTIONS, name)]


def module_of(file):
    """The Swift module that gets the file's types."""
    if file.package.startswith("grpc."):
        return "RPCServer"
    return option(file, "module") or ("ShardRuntime" if file.name.endswith("/peer.proto") else "CaseAPI")


def comments(file):
    """Returns a function from a declaration's path in the file to its lines of documentation."""
    texts = {tuple(place.path): place.leading_comments for place in file.source_code_info.location}
    return lambda path: ["///" + line for line in texts.get(path, "").splitlines()]
