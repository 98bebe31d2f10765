apiVersion: v2
name: casecluster
description: A case system for contact centers. Deploy/Guide/operations/kubernetes.md explains the chart.
type: application
version: 2.0.0
appVersion: "2.0.0"
